import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producer-retry-answered-with-log-end",
  what: "A duplicate batch is acknowledged with the log end instead of its original offset.",
  breaks: ["I27", "B44"],
  focus: logFocus(["kill", "reset"], { brokers: 1, idempotent: 2, erratic: true }),
  edits: [
    {
      file: "packages/broker/src/produce/appender.ts",
      fragment: "Differs) respondAfterAcks(entry, locationOf(sequence)",
      replacement:
        "Differs) respondAfterAcks(entry, locationOf({ ...sequence, baseOffset: leader.logEnd })",
    },
  ],
} satisfies Mutant;
