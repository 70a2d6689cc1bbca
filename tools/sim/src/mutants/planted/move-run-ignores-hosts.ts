import type { Mutant } from "../mutant.ts";

export default {
  name: "move-run-ignores-hosts",
  what: "A balancing run leaves two replicas on one host, although another host has none.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      hosts: 2,
      racks: 0,
      replicationFactor: 2,
      partitions: 5,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["L13"],
  edits: [
    {
      file: "packages/metadata/src/balancer/constraints.ts",
      fragment: "const hostWeight = partition.replicas.length;",
      replacement: "const hostWeight = 0;",
    },
  ],
} satisfies Mutant;
