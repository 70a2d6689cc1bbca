import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-trusts-future-record",
  what: "A single record from the far future advances the watermark.",
  focus: streamsFocus,
  breaks: ["I82"],
  edits: [
    {
      file: "packages/streams/src/task/time/source-reader.ts",
      fragment: "return this.#peekJump(timeMs);",
      replacement: "{}",
    },
  ],
} satisfies Mutant;
