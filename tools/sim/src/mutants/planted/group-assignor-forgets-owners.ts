import type { Mutant } from "../mutant.ts";

export default {
  name: "group-assignor-forgets-owners",
  what: "The copartitioned assignor ignores who had a partition.",
  focus: {
    shape: { groups: 1, hasCopartitionedGroup: true, producers: 1, readers: 1, thinkMs: 300 },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I66"],
  edits: [
    {
      file: "packages/coordinators/src/groups/assignors/copartitioned.ts",
      fragment: "unitsIn(member.target, topicIds)",
      replacement: "new Set<number>()",
    },
  ],
} satisfies Mutant;
