import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-vote-not-persisted",
  what: "Only the term is persisted, so a voter can vote twice after a crash.",
  breaks: ["I1"],
  edits: [
    {
      file: "packages/raft/src/step-context.ts",
      fragment: "hardState: this.#hardStateChanged ? disk.hardState : null,",
      replacement: "hardState: this.#hardStateChanged ? { ...disk.hardState, vote: null } : null,",
    },
  ],
} satisfies Mutant;
