import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-stays-late",
  what: "After one late record, all further records also go to the topic for late records.",
  focus: streamsFocus,
  breaks: ["I67", "I68"],
  edits: [
    {
      file: "packages/streams/src/task/graph.ts",
      fragment: "lateCount > before",
      replacement: "lateCount > 0",
    },
  ],
} satisfies Mutant;
