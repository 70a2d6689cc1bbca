import type { Mutant } from "../mutant.ts";

export default {
  name: "producer-retry-answered-with-log-end",
  what: "A batch that is there already is answered with the offset that a new one would get.",
  breaks: ["I27", "B44"],
  edits: [
    {
      file: "packages/broker/src/produce/produce.ts",
      fragment: "=== 0) respondAfterAcks(entry, locationOf(sequence)",
      replacement:
        "=== 0) respondAfterAcks(entry, locationOf({ ...sequence, baseOffset: leader.logEnd })",
    },
  ],
} satisfies Mutant;
