import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "store-collector-ignores-backups",
  what: "The collector deletes objects that only a backup reaches.",
  breaks: ["I97"],
  focus: featureFocus(["reset"], {
    hasStore: true,
    cleanerBackoffMs: 20,
    storeFaultFraction: 0,
    backupRetentionMs: 4_000,
    uploadDelayMs: 200,
  }),
  edits: [
    {
      file: "packages/object-storage/src/collect/pass.ts",
      fragment: "index.partitions.get(prefix) ?? ",
      replacement: "",
    },
  ],
} satisfies Mutant;
