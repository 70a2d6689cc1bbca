import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-store-corruption-ignored",
  what: "A node still votes after its Raft store has lost synced entries.",
  breaks: ["I13", "I4"],
  edits: [
    {
      file: "packages/controller/src/raft-store/open.ts",
      fragment: "unverifiedUpTo: isCorrupt ? lostUpTo(state) : state.unverifiedUpTo,",
      replacement: "unverifiedUpTo: state.unverifiedUpTo,",
    },
  ],
} satisfies Mutant;
