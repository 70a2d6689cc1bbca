import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-forgets-ids-early",
  what: "The scheduler forgets all remembered ids as soon as the first one expires.",
  focus: schedulerFocus,
  breaks: ["I121"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/machine.ts",
      fragment: "untilMs > nowMs || ",
      replacement: "",
    },
  ],
} satisfies Mutant;
