import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-counts-own-unsynced",
  what: "The leader counts its own entry towards the quorum before it is synced.",
  breaks: ["I6", "B5"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/raft/src/leader.ts",
      fragment: "? state.log.syncedIndex",
      replacement: "? state.log.last.index",
    },
  ],
} satisfies Mutant;
