import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-new-connection-challenged",
  what: "A producer that has only reconnected must repeat its EndTxn, which kafkajs cannot do.",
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
  breaks: ["I34"],
  edits: [
    {
      file: "packages/broker/src/coordinator/producer-connections.ts",
      fragment: " && (caller.connectedAtMs ?? 0) <= current.sinceMs",
      replacement: "",
    },
  ],
} satisfies Mutant;
