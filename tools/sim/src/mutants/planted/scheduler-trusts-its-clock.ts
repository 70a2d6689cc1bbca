import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-trusts-its-clock",
  what: "The scheduler delivers by the wall clock of its own machine.",
  focus: { ...schedulerFocus, faults: ["wrong clock"] },
  breaks: ["I91"],
  edits: [
    {
      file: "packages/queues/src/scheduler/topic-delivery.ts",
      fragment: "clock.schedulingTime()?.earliestMs",
      replacement: "clock.local.wallMs()",
    },
  ],
} satisfies Mutant;
