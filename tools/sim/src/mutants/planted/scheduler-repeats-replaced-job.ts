import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-repeats-replaced-job",
  what: "A repeating job that is replaced during an append goes on beside its replacement.",
  focus: schedulerFocus,
  breaks: ["I120", "I122"],
  edits: [
    {
      file: "packages/coordinators/src/scheduler/alter.ts",
      fragment: "draft.setTiming(job, { nextDueMs: -1 });",
      replacement: "return;",
    },
  ],
} satisfies Mutant;
