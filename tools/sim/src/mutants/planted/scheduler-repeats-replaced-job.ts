import type { Mutant } from "../mutant.ts";
import { featureFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "scheduler-repeats-replaced-job",
  what: "A repeating job that is replaced during an append goes on beside its replacement.",
  breaks: ["I120", "I122"],
  focus: featureFocus(["disk stall"], { scheduleWriters: 2, syncMs: slowSyncs }),
  edits: [
    {
      file: "packages/coordinators/src/scheduler/alter.ts",
      fragment: "draft.setTiming(job, { nextDueMs: -1 });",
      replacement: "return;",
    },
  ],
} satisfies Mutant;
