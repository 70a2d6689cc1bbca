import type { Mutant } from "../mutant.ts";

export default {
  name: "producer-epoch-not-fenced",
  what: "A late batch from an epoch that is over is stored behind those of the next one.",
  breaks: ["I27", "I29"],
  edits: [
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "return fencedProducer(batch, entry);",
      replacement: "return append;",
    },
  ],
} satisfies Mutant;
