import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-store-corruption-ignored",
  what: "A node still votes after its Raft store has lost synced entries.",
  breaks: ["I13", "I4"],
  focus: quorumFocus(["store data loss"]),
  edits: [
    {
      file: "packages/controller/src/raft-store/open.ts",
      fragment: "unverifiedUpTo: isCorrupt ? lostUpTo(state) : state.unverifiedUpTo,",
      replacement: "unverifiedUpTo: state.unverifiedUpTo,",
    },
  ],
} satisfies Mutant;
