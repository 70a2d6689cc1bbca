import type { Mutant } from "../mutant.ts";

export default {
  name: "producer-snapshot-ahead-of-the-log",
  what: "A producer snapshot says that it covers more of the log than it does.",
  focus: {
    shape: { idempotent: 2, thinkMs: 20, segmentBytes: 300, partitions: 1 },
    faults: ["late messages", "disk stall"],
    intervalMs: 300,
  },
  breaks: ["I28"],
  edits: [
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "storeSnapshot(snapshot.end, content)",
      replacement: "storeSnapshot(this.#owner.replica.highWatermark, content)",
    },
  ],
} satisfies Mutant;
