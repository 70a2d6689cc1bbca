import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-zombie-not-fenced",
  what:
    "The coordinator ignores the epoch of a request, so a zombie ends its successor's " +
    "transaction.",
  breaks: ["I35"],
  edits: [
    {
      file: "packages/coordinators/src/transactions/producers.ts",
      fragment: " && producerEpoch === metadata.producerEpoch;",
      replacement: ";",
    },
  ],
} satisfies Mutant;
