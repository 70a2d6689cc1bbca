import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-term-lowered-on-truncation",
  what: "A truncation resets the stored term to that of the new last entry.",
  breaks: ["I2", "B11"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/controller/src/raft-store/raft-store.ts",
      fragment: "this.#apply(unit, changes);",
      replacement:
        "this.#apply(unit, changes);\n      " +
        "if (unit.truncateFrom !== null) {\n        " +
        "hardState = { term: this.#chain.last.term, vote: null };\n      " +
        "}",
    },
  ],
} satisfies Mutant;
