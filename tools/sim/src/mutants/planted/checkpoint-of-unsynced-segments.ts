import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "checkpoint-of-unsynced-segments",
  what: "A checkpoint is written before the segments that it names are synced.",
  breaks: ["I13", "I16"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/journal/checkpointer.ts",
      fragment: "await this.#syncLogs(captured.keys(), syncsMax);",
      replacement: "",
    },
  ],
} satisfies Mutant;
