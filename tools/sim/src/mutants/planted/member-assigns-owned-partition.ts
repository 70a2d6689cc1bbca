import type { Mutant } from "../mutant.ts";

export default {
  name: "member-assigns-owned-partition",
  what: "The leader of a cooperative group reassigns a partition before its owner has released it.",
  breaks: ["I39"],
  focus: {
    shape: {
      looksLikeKafka3: true,
      groups: 2,
      partitions: 5,
      thinkMs: 80,
      controllers: 1,
      brokers: 1,
      readers: 1,
    },
    faults: ["slow links"],
    intervalMs: 500,
  },
  edits: [
    {
      file: "packages/client/src/group/classic/assignors.ts",
      fragment: "if (isFree) portions",
      replacement: "if (true) portions",
    },
  ],
} satisfies Mutant;
