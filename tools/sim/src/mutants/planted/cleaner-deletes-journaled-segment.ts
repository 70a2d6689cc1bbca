import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-deletes-journaled-segment",
  what: "After an error, the cleaner deletes its new segment although the journal may refer to it.",
  breaks: ["I13", "I44"],
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "if (!mayBeInJournal) await",
      replacement: "if (!mayBeInJournal || !this.#log.online) await",
    },
  ],
} satisfies Mutant;
