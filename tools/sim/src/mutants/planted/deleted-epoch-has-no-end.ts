import type { Mutant } from "../mutant.ts";

export default {
  name: "deleted-epoch-has-no-end",
  what: "OffsetForLeaderEpoch returns -1 for a leader epoch whose records were deleted.",
  focus: { shape: { deleters: 1 }, faults: ["kill"], intervalMs: 700 },
  breaks: ["I43"],
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "{ epoch, end: Math.max(logStart, epochs.entries[0]?.start ?? logEnd) }",
      replacement: "found",
    },
  ],
} satisfies Mutant;
