import type { Mutant } from "../mutant.ts";

export default {
  name: "group-assignor-separates-topics",
  what: "The copartitioned assignor assigns each topic by itself.",
  focus: {
    shape: { groups: 1, hasCopartitionedGroup: true, producers: 1, readers: 1, thinkMs: 300 },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I66"],
  edits: [
    {
      file: "packages/coordinators/src/groups/assignors/copartitioned.ts",
      fragment: "const classes = classesOf(input);",
      replacement:
        "const classes = classesOf(input).flatMap((all) => " +
        "all.topicIds.map((id) => ({ ...all, topicIds: [id] })));",
    },
  ],
} satisfies Mutant;
