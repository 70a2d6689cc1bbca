import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "store-restore-keeps-aborted",
  what: "A restore appends the records of aborted transactions.",
  breaks: ["I99"],
  focus: featureFocus(["reset"], {
    hasStore: true,
    storeFaultFraction: 0,
    backupRetentionMs: 1_000,
    uploadDelayMs: 200,
  }),
  edits: [
    {
      file: "packages/object-storage/src/restore/read-partition.ts",
      fragment: "header.isTransactional && isAborted(header)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
