import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-ignores-wall-clock",
  what: "Records that are ahead of the wall clock move the watermark.",
  focus: streamsFocus,
  breaks: ["I82"],
  edits: [
    {
      file: "packages/streams/src/task/time/source-reader.ts",
      fragment: "aheadByMs <= clockSkewMsMax",
      replacement: "true",
    },
  ],
} satisfies Mutant;
