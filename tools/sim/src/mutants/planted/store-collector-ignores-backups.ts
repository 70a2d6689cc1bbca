import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-collector-ignores-backups",
  what: "The collector deletes objects that only a backup reaches.",
  focus: storeFocus,
  breaks: ["I97"],
  edits: [
    {
      file: "packages/object-storage/src/collect/pass.ts",
      fragment: "index.partitions.get(prefix) ?? ",
      replacement: "",
    },
  ],
} satisfies Mutant;
