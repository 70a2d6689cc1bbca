import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-recounts-operators",
  what: "A checkpoint repeats the operators' counts of the checkpoints before it.",
  focus: streamsFocus,
  breaks: ["I138"],
  edits: [
    {
      file: "packages/streams/src/task/node-counts.ts",
      fragment: "this.#values.fill(0);",
      replacement: "",
    },
  ],
} satisfies Mutant;
