import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-store-corruption-ignored",
  what: "A node whose Raft store lost synced entries votes as if nothing had happened.",
  breaks: ["I13", "I4"],
  edits: [
    {
      file: "packages/controller/src/raft-store/open.ts",
      fragment: "unverifiedUpTo: isCorrupt ? lostUpTo(state) : state.unverifiedUpTo,",
      replacement: "unverifiedUpTo: state.unverifiedUpTo,",
    },
  ],
} satisfies Mutant;
