import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "unclean-leader-elected",
  what: "If no ISR member is alive, any replica is elected, whatever the topic's config says.",
  breaks: ["I16", "B36"],
  focus: logFocus(["kill"], {
    ...fastMachines,
    controller: { heartbeatIntervalMs: 50, sessionTimeoutMs: 200, disconnectGraceMs: 10 },
    brokers: 2,
    minInsync: 1,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/metadata/src/plan/elections.ts",
      fragment: "return topicConfigValue(",
      replacement: 'return topic !== "" || topicConfigValue(',
    },
  ],
} satisfies Mutant;
