import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-reader-mixes-generations",
  what:
    "A fetch looks up the aborted transactions after its read, when the cleaner may have " +
    "dropped them.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 2,
      hasSdkWriter: false,
      copier: "none",
      cleanerBackoffMs: 20,
      tombstoneMs: 100,
      brokers: 1,
      ioMs: { probability: 1, max: 5, spike: 100, spikeProbability: 0.02 },
      storage: { tailBytesMax: 500 },
    },
    faults: ["reset"],
    intervalMs: 1000,
  },
  breaks: ["I31", "B50"],
  edits: [
    {
      file: "packages/broker/src/fetch/fetch-reader.ts",
      fragment: "{ ...bounds, ...read }, aborted)",
      replacement: "{ ...bounds, ...read }, aborted && replica.abortedBatches())",
    },
  ],
} satisfies Mutant;
