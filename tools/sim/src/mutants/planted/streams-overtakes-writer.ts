import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-overtakes-writer",
  what: "An app does not wait for the open windows and timers of the app that feeds it.",
  focus: streamsFocus,
  breaks: ["I137", "L15"],
  edits: [
    {
      file: "packages/streams/src/chains/follower.ts",
      fragment: "held === nothingHeld",
      replacement: "held >= nothingHeld",
    },
  ],
} satisfies Mutant;
