import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-loads-table-once",
  what: "A task loads a table only when it starts, so a later record can overtake an update.",
  focus: streamsFocus,
  breaks: ["I135"],
  edits: [
    {
      file: "packages/streams/src/task/tables-first.ts",
      fragment: " || gate.streams.some(isAtLimit)",
      replacement: "",
    },
  ],
} satisfies Mutant;
