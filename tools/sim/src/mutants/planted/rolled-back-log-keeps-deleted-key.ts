import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "rolled-back-log-keeps-deleted-key",
  what: "A follower whose disk was rolled back keeps a value whose tombstone is gone.",
  breaks: ["I44", "I20"],
  focus: {
    ...cleanerFocus(["logs rolled back"], { tombstoneMs: 0, thinkMs: 20 }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/broker/src/lifecycle/managed-partition.ts",
      fragment: "if (isNewEpoch) this.mayBeRolledBack = log.logEnd > log.logStart;",
      replacement: "",
    },
  ],
} satisfies Mutant;
