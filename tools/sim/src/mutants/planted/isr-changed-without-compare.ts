import type { Mutant } from "../mutant.ts";

export default {
  name: "isr-changed-without-compare",
  what: "An ISR change with a stale partition epoch takes effect.",
  focus: {
    shape: { controllers: 1, combined: false, replicaLagMs: 300, partitions: 5 },
    faults: ["late messages", "kill", "pause"],
    intervalMs: 100,
  },
  breaks: ["I19"],
  edits: [
    {
      file: "packages/metadata/src/plan/partitions.ts",
      fragment: "checkPartitionEpoch(current, change.partitionEpoch) ??",
      replacement: "",
    },
  ],
} satisfies Mutant;
