import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-forgets-claimed-records",
  what: "A new coordinator does not deliver the records that its predecessor has claimed.",
  focus: schedulerFocus,
  breaks: ["I90", "L18"],
  edits: [
    {
      file: "packages/broker/src/scheduler/waiting-jobs.ts",
      fragment: "claim === null ? noJobs : byDue",
      replacement: "noJobs",
    },
  ],
} satisfies Mutant;
