import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-one-unsynced-below-minimum",
  what: "A leader with too few replicas in sync acknowledges acks=1 before its own sync.",
  breaks: ["I152"],
  focus: logFocus(["kill"], { kafkaRounds: 30, minInsync: 2, brokers: 2, replicationFactor: 2 }),
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "return leader.highWatermark;\n  let end = leader.durableEnd;",
      replacement: "return leader.highWatermark;\n  let end = leader.logEnd;",
    },
  ],
} satisfies Mutant;
