import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-acks-unverified",
  what: "A follower acknowledges entries that it has not matched against this leader.",
  breaks: ["I8", "B7"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/follower.ts",
      fragment: "Math.min(role.verified, context.state.log.syncedIndex)",
      replacement: "context.state.log.syncedIndex",
    },
    {
      file: "packages/raft/src/follower.ts",
      fragment: "assert(match <= role.verified,",
      replacement: "assert(match <= log.last.index,",
    },
  ],
} satisfies Mutant;
