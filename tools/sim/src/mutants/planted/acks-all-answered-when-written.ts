import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-all-answered-when-written",
  what: "A Produce request with acks=all is acknowledged once the leader has written it.",
  breaks: ["I16", "I24"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/broker/src/replicas/produce-waiters.ts",
      fragment: 'if (head.completion === "written")',
      replacement: 'if (head.completion === "written" || head.append.acks === -1)',
    },
  ],
} satisfies Mutant;
