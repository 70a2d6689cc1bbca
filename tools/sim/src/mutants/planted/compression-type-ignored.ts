import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "compression-type-ignored",
  what: "Batches keep the producer's codec, whatever compression.type says.",
  breaks: ["I24"],
  focus: logFocus(["reset"], { compression: "gzip", messageBytesMax: 150 }),
  edits: [
    {
      file: "packages/records/src/recompression.ts",
      fragment: "target !== undefined && target.codec !== compression",
      replacement: "false",
    },
  ],
} satisfies Mutant;
