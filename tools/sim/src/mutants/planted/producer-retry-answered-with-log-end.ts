import type { Mutant } from "../mutant.ts";

export default {
  name: "producer-retry-answered-with-log-end",
  what: "A duplicate batch is acknowledged with the log end instead of its original offset.",
  breaks: ["I27", "B44"],
  edits: [
    {
      file: "packages/broker/src/produce/appender.ts",
      fragment: "Differs) respondAfterAcks(entry, locationOf(sequence)",
      replacement:
        "Differs) respondAfterAcks(entry, locationOf({ ...sequence, baseOffset: leader.logEnd })",
    },
  ],
} satisfies Mutant;
