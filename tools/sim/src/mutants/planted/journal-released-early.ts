import type { Mutant } from "../mutant.ts";

export default {
  name: "journal-released-early",
  what: "The journal may overwrite a file before the checkpoint that covers it is durable.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/journal/checkpointer.ts",
      fragment: "const logs = [...this.#dirty];",
      replacement: "const logs = [...this.#dirty];\n    this.#journal.release(firstGroup);",
    },
  ],
} satisfies Mutant;
