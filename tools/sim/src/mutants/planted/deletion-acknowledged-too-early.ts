import type { Mutant } from "../mutant.ts";

export default {
  name: "deletion-acknowledged-too-early",
  what: "Records count as deleted once the leader has deleted them, and the next one shows them.",
  breaks: ["I43"],
  edits: [
    {
      file: "packages/replication/src/leader.ts",
      fragment: "follower.inMaximalIsr && follower.logStart < start",
      replacement: "follower.logStart < -1",
    },
  ],
} satisfies Mutant;
