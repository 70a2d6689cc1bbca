import type { Mutant } from "../mutant.ts";

export default {
  name: "group-resumes-one-too-far",
  what: "A committed offset is taken for that of the last record that was processed.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/coordinators/src/offsets/commit-offsets.ts",
      fragment: "offset: offset.offset,",
      replacement: "offset: offset.offset + 1,",
    },
  ],
} satisfies Mutant;
