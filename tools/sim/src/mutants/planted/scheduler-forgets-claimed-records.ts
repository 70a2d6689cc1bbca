import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-forgets-claimed-records",
  what: "A new coordinator does not deliver the records that its predecessor has claimed.",
  // Without replication, a partition stays offline for longer, and its records stay claimed.
  focus: {
    shape: { ...schedulerFocus.shape, replicationFactor: 1 },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I90", "L18"],
  edits: [
    {
      file: "packages/queues/src/scheduler/job-sender.ts",
      fragment: "this.#retries.set({ claim, failures: 0 }, 0);",
      replacement: "",
    },
  ],
} satisfies Mutant;
