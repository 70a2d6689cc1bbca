import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-passes-the-high-watermark",
  what: "The cleaner treats an uncommitted record as the last one of its key.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      minInsync: 1,
      cleanerBackoffMs: 20,
      tombstoneMs: 100,
      thinkMs: 20,
      producers: 1,
      replicaLagMs: 5_000,
    },
    faults: ["isolate", "reset"],
    intervalMs: 100,
  },
  breaks: ["I44"],
  edits: [
    {
      file: "packages/storage/src/log/log-compactor.ts",
      fragment: "end: Math.min(lastStable, durableEnd)",
      replacement: "end: this.#contents.writtenEnd",
    },
    // The producer snapshot only covers committed records, which would also stop this bug.
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "snapshot.end < offset || ",
      replacement: "",
    },
  ],
} satisfies Mutant;
