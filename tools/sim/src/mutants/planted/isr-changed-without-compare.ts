import type { Mutant } from "../mutant.ts";
import { logFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "isr-changed-without-compare",
  what: "An ISR change with a stale partition epoch takes effect.",
  breaks: ["I19"],
  focus: {
    ...logFocus(["late messages", "reset"], {
      controller: { disconnectGraceMs: 10 },
      syncMs: slowSyncs,
      replicaLagMs: 300,
      minInsync: 1,
      partitions: 3,
    }),
    intervalMs: 40,
  },
  edits: [
    {
      file: "packages/metadata/src/plan/partitions.ts",
      fragment: "checkPartitionEpoch(current, change.partitionEpoch) ??",
      replacement: "",
    },
  ],
} satisfies Mutant;
