import type { Mutant } from "../mutant.ts";

export default {
  name: "checkpoint-of-unsynced-segments",
  what: "A checkpoint is written before the segments that it names are synced.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/journal/checkpointer.ts",
      fragment: "await this.#syncLogs(captured.keys(), syncsMax);",
      replacement: "",
    },
  ],
} satisfies Mutant;
