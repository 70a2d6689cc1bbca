import type { Mutant } from "../mutant.ts";

export default {
  name: "follower-applies-retention",
  what: "A follower decides by itself which records have exceeded retention.",
  focus: {
    shape: { retention: { retentionMs: 1_000, retentionBytes: -1 } },
    faults: ["wrong clock"],
    intervalMs: 700,
  },
  breaks: ["I81"],
  edits: [
    {
      file: "packages/broker/src/maintenance/retention-manager.ts",
      fragment: "if (leader === null) return;",
      replacement:
        "if (leader === null) return partition.raiseLogStart(" +
        "log.sealExpired(partition.replica.highWatermark));",
    },
  ],
} satisfies Mutant;
