import type { Mutant } from "../mutant.ts";

export default {
  name: "producers-lost-on-restart",
  what: "A restarted leader does not load its producer state.",
  breaks: ["I27", "B47"],
  edits: [
    {
      file: "packages/broker/src/replicas/producer-replay.ts",
      fragment: "(await loadTable(stored, log, job)) ?? new ProducerTable(log.logStart)",
      replacement: "new ProducerTable(log.logEnd)",
    },
  ],
} satisfies Mutant;
