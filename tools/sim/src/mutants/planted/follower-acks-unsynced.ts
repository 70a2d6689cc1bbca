import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "follower-acks-unsynced",
  what: "A follower reports its log end as its durable end.",
  breaks: ["I16", "I17"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/replication/src/follower.ts",
      fragment: "attachId, logEnd, durableEnd, lastEpoch };",
      replacement: "attachId, logEnd, durableEnd: logEnd, lastEpoch };",
    },
  ],
} satisfies Mutant;
