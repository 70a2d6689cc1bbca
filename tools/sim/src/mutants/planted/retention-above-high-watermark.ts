import type { Mutant } from "../mutant.ts";

export default {
  name: "retention-above-high-watermark",
  what: "Retention also deletes uncommitted records.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      retention: { retentionMs: -1, retentionBytes: 1_000 },
      segmentBytes: 300,
      partitions: 1,
      thinkMs: 20,
      replicaLagMs: 5_000,
    },
    faults: ["late messages"],
    intervalMs: 300,
  },
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: "end: Math.min(highWatermark, writtenEnd),",
      replacement: "end: writtenEnd,",
    },
    // The producer snapshot only covers committed records, which would also stop this bug.
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "snapshot.end < offset || ",
      replacement: "",
    },
  ],
} satisfies Mutant;
