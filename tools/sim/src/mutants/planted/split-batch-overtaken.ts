import type { Mutant } from "../mutant.ts";

export default {
  name: "split-batch-overtaken",
  what: "The halves of an oversized batch are sent behind later batches.",
  focus: {
    shape: { sdks: 1, messageBytesMax: 150, thinkMs: 20, controllers: 1, brokers: 1 },
    faults: ["slow links"],
    intervalMs: 300,
  },
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "this.#closed.unshift(...parts.map((part) => part.batch));",
      replacement: "this.#closed.push(...parts.map((part) => part.batch));",
    },
  ],
} satisfies Mutant;
