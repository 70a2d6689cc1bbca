import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-restore-keeps-aborted",
  what: "A restore appends the records of aborted transactions.",
  focus: storeFocus,
  breaks: ["I99"],
  edits: [
    {
      file: "packages/object-storage/src/restore/read-partition.ts",
      fragment: "header.isTransactional && isAborted(header)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
