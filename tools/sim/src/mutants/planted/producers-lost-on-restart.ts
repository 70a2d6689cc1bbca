import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producers-lost-on-restart",
  what: "A restarted leader does not load its producer state.",
  breaks: ["I27", "B47"],
  focus: logFocus(["kill", "reset"], { brokers: 1, idempotent: 2, erratic: true }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-replay.ts",
      fragment: "(await loadTable(stored, log, job)) ?? new ProducerTable(log.logStart)",
      replacement: "new ProducerTable(log.logEnd)",
    },
  ],
} satisfies Mutant;
