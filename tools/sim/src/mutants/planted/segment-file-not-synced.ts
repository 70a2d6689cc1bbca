import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "segment-file-not-synced",
  what: "A new segment's directory entry is not synced before a checkpoint relies on it.",
  breaks: ["I13", "I16"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/log/log-segments.ts",
      fragment: "await this.#shared.files.syncDirectory(this.path);",
      replacement: "",
    },
  ],
} satisfies Mutant;
