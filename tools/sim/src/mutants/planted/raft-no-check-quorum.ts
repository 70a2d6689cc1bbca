import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-no-check-quorum",
  what: "A leader does not resign when it loses contact with a quorum.",
  breaks: ["I11", "B19"],
  focus: quorumFocus(["controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/leader.ts",
      fragment: "if (now >= quorumContactAt(state, role) + electionTimeoutMs.max) {",
      replacement: "if (now === Number.POSITIVE_INFINITY) {",
    },
    {
      file: "packages/raft/src/leader.ts",
      fragment: "return Math.min(quorumCheck, deadline, ...followers);",
      replacement: "return Math.min(deadline, ...followers);",
    },
  ],
} satisfies Mutant;
