import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-vote-not-persisted",
  what: "Only the term is persisted, so a voter can vote twice after a crash.",
  breaks: ["I1"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/step-context.ts",
      fragment: "hardState: this.#hardStateChanged ? disk.hardState : null,",
      replacement: "hardState: this.#hardStateChanged ? { ...disk.hardState, vote: null } : null,",
    },
  ],
} satisfies Mutant;
