import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-skips-tick-at-registration",
  what: "Registering a repeating job again replaces a tick that is due with the next one.",
  focus: schedulerFocus,
  breaks: ["I122"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/alter.ts",
      fragment: "keepsTick ?",
      replacement: "false ?",
    },
  ],
} satisfies Mutant;
