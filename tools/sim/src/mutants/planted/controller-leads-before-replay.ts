import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-leads-before-replay",
  what: "A new active controller plans commands before it has applied all committed records.",
  breaks: ["I12", "B24"],
  edits: [
    {
      file: "packages/controller/src/raft-node/raft-node.ts",
      fragment: "if (this.#leadFrom === null || this.#applied < this.#leadFrom) return;",
      replacement: "if (this.#leadFrom === null) return;",
    },
  ],
} satisfies Mutant;
