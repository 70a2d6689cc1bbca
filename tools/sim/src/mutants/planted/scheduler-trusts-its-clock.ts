import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "scheduler-trusts-its-clock",
  what: "The scheduler delivers by the wall clock of its own machine.",
  breaks: ["I91"],
  focus: featureFocus(["wrong clock"], { brokers: 2, scheduleWriters: 2 }),
  edits: [
    {
      file: "packages/queues/src/scheduler/topic-delivery.ts",
      fragment: "clock.schedulingTime()?.earliestMs",
      replacement: "clock.local.wallMs()",
    },
  ],
} satisfies Mutant;
