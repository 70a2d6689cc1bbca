import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-backup-skips-upload",
  what: "A backup does not wait for the upload of the newest records.",
  focus: storeFocus,
  breaks: ["I99"],
  edits: [
    {
      file: "packages/object-storage/src/backup/peer-calls.ts",
      fragment: "request.end ?? leader.visibleHighWatermark",
      replacement: "0",
    },
  ],
} satisfies Mutant;
