import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "deleted-epoch-has-no-end",
  what: "OffsetForLeaderEpoch returns -1 for a leader epoch whose records were deleted.",
  breaks: ["I43"],
  focus: {
    ...logFocus(["clean restart"], {
      ...fastMachines,
      brokers: 1,
      deleters: 1,
      segmentBytes: 300,
      thinkMs: 20,
    }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "{ epoch, end: Math.max(logStart, epochs.entries[0]?.start ?? logEnd) }",
      replacement: "found",
    },
  ],
} satisfies Mutant;
