import type { Mutant } from "../mutant.ts";

export default {
  name: "journal-released-early",
  what: "The journal may overwrite a file before the checkpoint that covers it is durable.",
  focus: {
    shape: {
      brokers: 1,
      controllers: 1,
      combined: false,
      producers: 3,
      thinkMs: 20,
      syncMs: { min: 2, max: 40, spike: 400, spikeProbability: 0.1 },
      storage: { journalFileCount: 2, journalFileBytes: 4 << 10 },
    },
    faults: ["power loss"],
    intervalMs: 300,
  },
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/journal/checkpointer.ts",
      fragment: "const logs = [...this.#dirty];",
      replacement: "const logs = [...this.#dirty];\n    this.#journal.release(firstGroup);",
    },
  ],
} satisfies Mutant;
