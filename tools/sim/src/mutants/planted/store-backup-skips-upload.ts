import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-backup-skips-upload",
  what: "A backup does not wait for the upload of the newest records.",
  focus: storeFocus,
  breaks: ["I99"],
  edits: [
    {
      file: "packages/object-storage/src/backup/capture.ts",
      fragment: 'if (!("copy" in result)) return copyOf(',
      replacement: "if (true) return copyOf(",
    },
  ],
} satisfies Mutant;
