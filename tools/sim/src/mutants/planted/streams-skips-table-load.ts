import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-skips-table-load",
  what: "A record is joined before its table has been read up to the requested end offset.",
  breaks: ["I135"],
  focus: appFocus(),
  edits: [
    {
      file: "packages/streams/src/task/tables-first.ts",
      fragment: "input.position >= end",
      replacement: "true",
    },
  ],
} satisfies Mutant;
