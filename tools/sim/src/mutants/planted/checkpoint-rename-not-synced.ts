import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "checkpoint-rename-not-synced",
  what: "The directory is not synced after the new checkpoint replaces the old one.",
  breaks: ["I13", "B32"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/ports/files.ts",
      fragment:
        "await files.rename({ from: temporary, to: `${directory}/${name}` });\n  " +
        "await files.syncDirectory(directory);",
      replacement: "await files.rename({ from: temporary, to: `${directory}/${name}` });",
    },
  ],
} satisfies Mutant;
