import type { Mutant } from "../mutant.ts";

export default {
  name: "consumer-returns-stale-batches",
  what: "A consumer returns buffered batches of a deleted topic after it has been recreated.",
  focus: {
    shape: { recurs: true, thinkMs: 20, brokers: 1, controllers: 1 },
    faults: ["slow links"],
    intervalMs: 300,
  },
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/consumer/iteration.ts",
      fragment: "this.buffer.discard(partition)",
      replacement: "partition.isFinished && this.buffer.discard(partition)",
    },
  ],
} satisfies Mutant;
