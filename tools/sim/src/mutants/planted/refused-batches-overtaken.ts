import type { Mutant } from "../mutant.ts";

export default {
  name: "refused-batches-overtaken",
  what: "Batches that were rejected together are retried one by one, behind later batches.",
  focus: {
    shape: { sdks: 1, messageBytesMax: 150, thinkMs: 20, controllers: 1, brokers: 1 },
    faults: ["slow links"],
    intervalMs: 300,
  },
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "this.#batchesPerSetMax = 1;",
      replacement:
        "this.#batchesPerSetMax = 1; this.#closed.push(...this.#closed.splice(0, batches.length));",
    },
  ],
} satisfies Mutant;
