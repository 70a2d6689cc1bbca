import type { Mutant } from "../mutant.ts";

export default {
  name: "placement-ignores-hosts",
  what: "A new partition gets two replicas on one host, although another host has none.",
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
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I71"],
  edits: [
    {
      file: "packages/metadata/src/placement.ts",
      fragment: "onHost += 1",
      replacement: "onHost += 0",
    },
  ],
} satisfies Mutant;
