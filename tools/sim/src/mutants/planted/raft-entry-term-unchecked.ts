import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-entry-term-unchecked",
  what: "Entries with the same index count as equal, whatever their terms.",
  breaks: ["I3"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/log-view.ts",
      fragment: "return this.termOf(id.index) === id.term;",
      replacement: "return this.termOf(id.index) !== null;",
    },
  ],
} satisfies Mutant;
