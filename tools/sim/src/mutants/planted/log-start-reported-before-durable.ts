import type { Mutant } from "../mutant.ts";

export default {
  name: "log-start-reported-before-durable",
  what: "A new log start offset is visible before it is journaled, so a power loss undoes it.",
  focus: {
    shape: {
      deleters: 1,
      brokers: 1,
      controllers: 1,
      combined: false,
      thinkMs: 20,
      syncMs: { min: 2, max: 40, spike: 400, spikeProbability: 0.1 },
    },
    faults: ["power loss"],
    intervalMs: 300,
  },
  breaks: ["I43"],
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: 'await this.#shared.commits.commit({ kind: "log-start",',
      replacement:
        "removed = this.#raise(offset);\n" +
        'await this.#shared.commits.commit({ kind: "log-start",',
    },
  ],
} satisfies Mutant;
