import type { Mutant } from "../mutant.ts";
import { rareCheckpoints, transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-delayed-marker-accepted",
  what:
    "A broker serves a stream that its sender has replaced, so a delayed marker ends the next " +
    "transaction.",
  breaks: ["I34", "B48"],
  focus: {
    ...transactionFocus(["reset"], {
      segmentBytes: 1 << 20,
      storage: rareCheckpoints,
      brokers: 3,
      replicationFactor: 1,
      delayedCallFraction: 0.15,
      thinkMs: 20,
    }),
    intervalMs: 2000,
  },
  edits: [
    {
      file: "packages/broker/src/peers/peer-server.ts",
      fragment: "close(previous, replaced);",
      replacement: "",
    },
  ],
} satisfies Mutant;
