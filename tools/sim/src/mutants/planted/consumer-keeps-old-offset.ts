import type { Mutant } from "../mutant.ts";

export default {
  name: "consumer-keeps-old-offset",
  what: "A consumer goes on where it was when another topic has the name.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/consumer/named-partitions.ts",
      fragment: "iteration.moveTo(partition, 0);\n      partition.isAtStart",
      replacement: "iteration.moveTo(partition, partition.position);\n      partition.isAtStart",
    },
  ],
} satisfies Mutant;
