import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-ignores-wall-clock",
  what: "Records that are ahead of the wall clock move the watermark.",
  breaks: ["I82"],
  focus: appFocus(),
  edits: [
    {
      file: "packages/streams/src/task/time/source-reader.ts",
      fragment: "aheadByMs <= clockSkewMsMax",
      replacement: "true",
    },
  ],
} satisfies Mutant;
