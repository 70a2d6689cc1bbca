import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-delayed-marker-accepted",
  what:
    "A broker serves a stream that its sender has replaced, so a delayed marker ends the next " +
    "transaction.",
  breaks: ["I34", "B48"],
  edits: [
    {
      file: "packages/broker/src/transactions/peer-server.ts",
      fragment: "close(previous, replaced);",
      replacement: "",
    },
  ],
} satisfies Mutant;
