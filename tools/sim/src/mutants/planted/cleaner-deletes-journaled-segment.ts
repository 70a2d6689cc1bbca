import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "cleaner-deletes-journaled-segment",
  what: "After an error, the cleaner deletes its new segment although the journal may refer to it.",
  breaks: ["I13", "I44"],
  focus: cleanerFocus(["disk error at a swap"]),
  edits: [
    {
      file: "packages/storage/src/cleaning/cleaning-pass.ts",
      fragment: "if (!mayBeInJournal) await",
      replacement: "if (!mayBeInJournal || !this.#log.online) await",
    },
  ],
} satisfies Mutant;
