import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-read-without-quorum",
  what: "A leader serves a linearizable read without confirming its leadership.",
  breaks: ["I12", "B4"],
  focus: quorumFocus(["controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/reads.ts",
      fragment: "const confirmed = confirmedRound(context, role);",
      replacement: "const confirmed = role.round;",
    },
  ],
} satisfies Mutant;
