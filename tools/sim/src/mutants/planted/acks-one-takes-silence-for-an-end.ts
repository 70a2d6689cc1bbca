import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-one-takes-silence-for-an-end",
  what: "An isolated leader takes its followers for dead, and acknowledges acks=1 alone.",
  breaks: ["I152"],
  focus: logFocus(["isolate"], { kafkaRounds: 30, minInsync: 2 }),
  edits: [
    {
      file: "packages/broker/src/broker.ts",
      fragment: "!attached && ended.hasEnded(nodeId)",
      replacement: "(!attached || this.#progress.isUnreachable(nodeId))",
    },
    {
      file: "packages/broker/src/replicas/cut-off.ts",
      fragment: "attached || !inIsr)) return noMembers;",
      replacement: "!inIsr)) return noMembers;",
    },
  ],
} satisfies Mutant;
