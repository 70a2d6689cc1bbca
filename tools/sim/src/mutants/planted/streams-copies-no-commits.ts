import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-copies-no-commits",
  what: "A transaction lacks the copies of its offsets.",
  focus: streamsFocus,
  breaks: ["I85"],
  edits: [
    {
      file: "packages/streams/src/runtime/transactions.ts",
      fragment: "copied.flatMap(commitsOf)",
      replacement: "[]",
    },
  ],
} satisfies Mutant;
