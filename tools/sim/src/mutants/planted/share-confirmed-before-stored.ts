import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-confirmed-before-stored",
  what: "A leader confirms acknowledgements at once, and stores them later.",
  focus: shareFocus,
  breaks: ["I87"],
  edits: [
    {
      file: "packages/queues/src/share/share-partition.ts",
      fragment: "const stored = writer.flush();",
      replacement: "const stored = null;",
    },
  ],
} satisfies Mutant;
