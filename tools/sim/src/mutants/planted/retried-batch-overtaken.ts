import type { Mutant } from "../mutant.ts";

export default {
  name: "retried-batch-overtaken",
  what: "The SDK queues a retried batch behind later batches.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "this.#closed.unshift(...this.#inFlight.map(({ batch }) => batch));",
      replacement: "this.#closed.push(...this.#inFlight.map(({ batch }) => batch));",
    },
  ],
} satisfies Mutant;
