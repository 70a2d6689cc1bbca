import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-replaced-connection-trusted",
  what: "The coordinator does not notice that a producer has moved to another connection.",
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
      brokers: 1,
      checksConnectionsStrictly: false,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I34", "B48"],
  edits: [
    {
      file: "packages/broker/src/coordinator/producer-connections.ts",
      fragment: "known.address === address ? known.sinceMs : this.#options.clock.monotonicMs()",
      replacement: "known.sinceMs",
    },
  ],
} satisfies Mutant;
