import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-joins-current-table",
  what: "A closed window is joined with updates of a table that are later than its time.",
  focus: streamsFocus,
  breaks: ["I82"],
  edits: [
    {
      file: "packages/streams/src/operators/table-history.ts",
      fragment: "if (first === end && !isNeeded) return;",
      replacement: "if (first === end) return;",
    },
  ],
} satisfies Mutant;
