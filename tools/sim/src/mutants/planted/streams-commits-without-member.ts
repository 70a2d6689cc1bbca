import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-commits-without-member",
  what: "Offsets are committed without the member, so a task that was lost can still commit.",
  focus: streamsFocus,
  breaks: ["I67"],
  edits: [
    {
      file: "packages/streams/src/runtime/transactions.ts",
      fragment: "tx.sendOffsets(consumer, offsets)",
      replacement: "tx.sendOffsets(this.#context.app, offsets)",
    },
  ],
} satisfies Mutant;
