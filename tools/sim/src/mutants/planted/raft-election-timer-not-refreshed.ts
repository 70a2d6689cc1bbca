import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-election-timer-not-refreshed",
  what: "Messages from the leader do not reset a follower's election timer.",
  breaks: ["I11", "L1", "B18"],
  focus: quorumFocus(["controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/follower.ts",
      fragment:
        "role.leaderContactAt = now;\n  role.electionAt = now + randomElectionTimeout(state);",
      replacement: "role.leaderContactAt = now;",
    },
    {
      file: "packages/raft/src/follower.ts",
      fragment: "state.options.silenceMs + ",
      replacement: "",
    },
  ],
} satisfies Mutant;
