import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-joins-current-table",
  what: "A closed window is joined with updates of a table that are later than its time.",
  breaks: ["I82"],
  focus: appFocus(),
  edits: [
    {
      file: "packages/streams/src/operators/table-history.ts",
      fragment: "if (first === end && !isNeeded) return;",
      replacement: "if (first === end) return;",
    },
  ],
} satisfies Mutant;
