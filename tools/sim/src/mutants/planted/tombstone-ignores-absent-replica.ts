import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "tombstone-ignores-absent-replica",
  what:
    "Tombstones are removed once the ISR has cleaned past them, so an absent replica keeps the " +
    "value.",
  breaks: ["I44", "I20"],
  focus: cleanerFocus(["kill"]),
  edits: [
    {
      file: "packages/replication/src/tombstone-bounds.ts",
      fragment: "leader.followers.map(({ cleaning })",
      replacement: "leader.followers.filter((it) => it.inIsr).map(({ cleaning })",
    },
  ],
} satisfies Mutant;
