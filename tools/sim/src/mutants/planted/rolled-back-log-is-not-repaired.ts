import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "rolled-back-log-is-not-repaired",
  what: "A rolled-back replica serves deleted values while the settings forbid compaction.",
  breaks: ["I44"],
  focus: {
    ...cleanerFocus(["logs rolled back"], {
      tombstoneMs: 300,
      segmentBytes: 1_000,
      segmentMs: 200,
    }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/broker/src/replicas/partition.ts",
      fragment: "log.logStart) < this.cleanedByAll",
      replacement: "log.logStart) < 0",
    },
  ],
} satisfies Mutant;
