import type { Mutant } from "../mutant.ts";

export default {
  name: "refused-batches-overtaken",
  what: "Batches that were refused together are tried one by one, behind later ones.",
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
