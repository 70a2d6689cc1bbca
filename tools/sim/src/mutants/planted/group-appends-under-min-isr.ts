import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-appends-under-min-isr",
  what: "A coordinator appends while the ISR is smaller than min.insync.replicas.",
  breaks: ["B36"],
  focus: groupFocus(["kill"], { brokers: 3, minInsync: 3 }),
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "checkAppendable(-1)",
      replacement: "checkAppendable(1)",
    },
  ],
} satisfies Mutant;
