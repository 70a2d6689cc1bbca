import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-forgets-intents",
  what: "A new coordinator does not deliver the records of its predecessor's intents.",
  // Without replication, a partition stays offline for longer, and its intents stay open.
  focus: {
    shape: { ...schedulerFocus.shape, replicationFactor: 1 },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I90", "L18"],
  edits: [
    {
      file: "packages/queues/src/scheduler/job-sender.ts",
      fragment: "this.#retries.set({ intent, failures: 0 }, 0);",
      replacement: "",
    },
  ],
} satisfies Mutant;
