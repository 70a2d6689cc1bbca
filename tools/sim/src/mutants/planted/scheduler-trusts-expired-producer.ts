import type { Mutant } from "../mutant.ts";
import { schedulerFocus } from "../scheduler-focus.ts";

export default {
  name: "scheduler-trusts-expired-producer",
  what: "A leader whose producer state has expired appends an intent's batch without a search.",
  focus: {
    shape: { ...schedulerFocus.shape, replicationFactor: 1, expiresProducers: true },
    faults: ["one-way cut", "isolate"],
    intervalMs: 200,
  },
  breaks: ["I120"],
  edits: [
    {
      file: "packages/queues/src/append-once.ts",
      fragment: 'found !== "absent"',
      replacement: "false",
    },
  ],
} satisfies Mutant;
