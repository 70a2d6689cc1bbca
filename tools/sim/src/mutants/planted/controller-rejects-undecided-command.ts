import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "controller-rejects-undecided-command",
  what: "A command that may still be committed gets an error that says it had no effect.",
  breaks: ["I12", "I19", "B35"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/controller/src/plan/replies.ts",
      fragment: "return inDoubt(result.leaderId, nodeId);",
      replacement: "return notLeading(result.leaderId, nodeId);",
    },
  ],
} satisfies Mutant;
