import type { Mutant } from "../mutant.ts";

export default {
  name: "move-run-ignores-leaders",
  what: "A balancing run evens out the replicas, but not the preferred leaders.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
      racks: 0,
      partitions: 5,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["L13"],
  edits: [
    {
      file: "packages/metadata/src/balancer/plan-balance.ts",
      fragment: "(layout) => reorderReplicas(layout, layout.partitions),\n    exchangeReplicas,",
      replacement: "",
    },
  ],
} satisfies Mutant;
