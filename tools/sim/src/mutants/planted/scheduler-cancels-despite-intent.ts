import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-cancels-despite-intent",
  what: "The scheduler confirms a cancellation although the delivery has begun.",
  focus: schedulerFocus,
  breaks: ["I92", "I122"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/image.ts",
      fragment: "waitingDueMsOf(schedule, job) >= 0",
      replacement: "true",
    },
  ],
} satisfies Mutant;
