import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-deletes-journaled-segment",
  what: "After an error a cleaner removes its segment, though the journal may name it.",
  breaks: ["I13", "I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "if (!mayBeInJournal) await",
      replacement: "if (!mayBeInJournal || !this.#log.online) await",
    },
  ],
} satisfies Mutant;
