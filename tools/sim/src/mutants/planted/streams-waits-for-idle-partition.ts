import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-waits-for-idle-partition",
  what: "An idle partition holds the watermark back forever.",
  focus: streamsFocus,
  breaks: ["L15"],
  edits: [
    {
      file: "packages/streams/src/task/time/advisor.ts",
      fragment: "isIdle && targetMs > watermarkMs",
      replacement: "false",
    },
  ],
} satisfies Mutant;
