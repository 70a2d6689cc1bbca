import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-repeats-intent-as-new-batch",
  what: "A new coordinator appends its predecessor's intent with a new producer epoch.",
  focus: schedulerFocus,
  breaks: ["I120"],
  edits: [
    {
      file: "packages/queues/src/scheduler/job-sender.ts",
      fragment: "this.#retries.set({ intent, failures: 0 }, 0);",
      replacement:
        "this.#retries.set({ intent: { ...intent, producerEpoch: 3e4 }, failures: 0 }, 0);",
    },
  ],
} satisfies Mutant;
