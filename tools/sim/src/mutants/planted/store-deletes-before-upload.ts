import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-deletes-before-upload",
  what: "Local retention deletes records that have not been uploaded.",
  focus: storeFocus,
  breaks: ["I43", "I81"],
  edits: [
    {
      file: "packages/object-storage/src/tiering/tiering.ts",
      fragment: "Math.min(end, leader.highWatermark)",
      replacement: "leader.highWatermark",
    },
  ],
} satisfies Mutant;
