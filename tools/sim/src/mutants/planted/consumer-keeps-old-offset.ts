import type { Mutant } from "../mutant.ts";

export default {
  name: "consumer-keeps-old-offset",
  what: "A consumer keeps its offset when its topic is recreated.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/consumer/named-partitions.ts",
      fragment: "iteration.moveTo(partition, 0);\n      partition.isAtStart",
      replacement: "iteration.moveTo(partition, partition.position);\n      partition.isAtStart",
    },
  ],
} satisfies Mutant;
