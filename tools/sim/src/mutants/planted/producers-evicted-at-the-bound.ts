import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producers-evicted-at-the-bound",
  what: "A broker with full producer state drops active producers instead of refusing new ones.",
  breaks: ["I27", "I28"],
  focus: logFocus(["reset"], { idempotent: 2, erratic: true, producerEntriesMax: 1 }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-budget.ts",
      fragment: "partition.expire({ idleMs,",
      replacement: "partition.expire({ idleMs: 0,",
    },
  ],
} satisfies Mutant;
