import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-cancels-claimed-record",
  what: "The scheduler confirms a cancellation although the delivery has begun.",
  focus: schedulerFocus,
  breaks: ["I92"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/alter.ts",
      fragment: " && !isClaimed(schedule, existing)",
      replacement: "",
    },
  ],
} satisfies Mutant;
