import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "controller-leads-before-replay",
  what: "A new active controller plans commands before it has applied all committed records.",
  breaks: ["I12", "B24"],
  focus: quorumFocus(["Raft leader crashes"], {
    ...fastMachines,
    raft: { committedEntriesMax: 1 },
  }),
  edits: [
    {
      file: "packages/controller/src/raft-node/raft-node.ts",
      fragment: "if (this.#leadFrom === null || this.#applied < this.#leadFrom) return;",
      replacement: "if (this.#leadFrom === null) return;",
    },
  ],
} satisfies Mutant;
