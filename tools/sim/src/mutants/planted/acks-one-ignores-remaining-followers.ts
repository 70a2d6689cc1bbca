import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-one-ignores-remaining-followers",
  what: "A leader with too few replicas in sync acknowledges acks=1 after only its own sync.",
  breaks: ["I152"],
  focus: logFocus(["kill"], { kafkaRounds: 30, minInsync: 3 }),
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "if (remains) end = Math.min(end, follower.durableEnd);",
      replacement: "",
    },
  ],
} satisfies Mutant;
