import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-snapshot-beyond-commit",
  what: "A snapshot declares the log end although it only covers the applied entries.",
  breaks: ["I9", "I7"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/controller/src/raft-node/raft-node.ts",
      fragment: "const index = this.#applied;",
      replacement: "const index = this.entries.last;",
    },
  ],
} satisfies Mutant;
