import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-forgets-store-time",
  what: "A checkpoint lacks the event time of its stores.",
  focus: streamsFocus,
  breaks: ["I67", "I68"],
  edits: [
    {
      file: "packages/streams/src/task/buffered-store.ts",
      fragment: "taken.set(timeKey, String(timeMs - this.#graceMs));",
      replacement: "{}",
    },
  ],
} satisfies Mutant;
