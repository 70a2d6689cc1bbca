import type { Mutant } from "../mutant.ts";

export default {
  name: "consumer-returns-stale-batches",
  what: "A consumer gives out what had arrived before it was moved, by another topic of that name.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/consumer/batch-iteration.ts",
      fragment: "chunk.isStale || partition.isFinished ? null",
      replacement: "partition.isFinished ? null",
    },
  ],
} satisfies Mutant;
