import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-applies-delayed-request",
  what: "The scheduler applies a delayed copy of an earlier request.",
  focus: schedulerFocus,
  breaks: ["I90", "I92", "I120"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/alter.ts",
      fragment: "sequence <= last.sequence",
      replacement: "false",
    },
  ],
} satisfies Mutant;
