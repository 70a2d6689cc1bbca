import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-delayed-marker-accepted",
  what:
    "A broker serves a stream that its sender has replaced, so a delayed marker ends the next " +
    "transaction.",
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
      delayedCallFraction: 0.15,
      replicationFactor: 1,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I34", "B48"],
  edits: [
    {
      file: "packages/broker/src/peers/peer-server.ts",
      fragment: "close(previous, replaced);",
      replacement: "",
    },
  ],
} satisfies Mutant;
