import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-vote-before-sync",
  what: "A vote is sent before it is synced.",
  breaks: ["I1"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/step-context.ts",
      fragment: "const after = this.state.disk.hardStateGate;",
      replacement: "const after = 0;",
    },
  ],
} satisfies Mutant;
