import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "leader-refuses-while-its-log-opens",
  what: "A leader refuses requests instead of waiting until its log is open.",
  breaks: ["I48"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/broker/src/replicas/leader-waits.ts",
      fragment: "state.leader !== nodeId || isFenced",
      replacement: "true",
    },
  ],
} satisfies Mutant;
