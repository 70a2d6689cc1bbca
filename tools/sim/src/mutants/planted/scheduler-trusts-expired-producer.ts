import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "scheduler-trusts-expired-producer",
  what: "A leader whose producer state has expired appends an intent's batch without a search.",
  breaks: ["I120"],
  focus: {
    ...featureFocus(["one-way cut"], {
      brokers: 2,
      replicationFactor: 1,
      scheduleWriters: 2,
      expiresProducers: true,
    }),
    intervalMs: 300,
  },
  edits: [
    {
      file: "packages/queues/src/append-once.ts",
      fragment: 'found !== "absent"',
      replacement: "false",
    },
  ],
} satisfies Mutant;
