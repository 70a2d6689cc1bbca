import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-skips-table-load",
  what: "A record is joined before its table has been read up to the requested end offset.",
  focus: streamsFocus,
  breaks: ["I135"],
  edits: [
    {
      file: "packages/streams/src/task/tables-first.ts",
      fragment: "input.position >= end",
      replacement: "true",
    },
  ],
} satisfies Mutant;
