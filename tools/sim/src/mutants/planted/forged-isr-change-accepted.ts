import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "forged-isr-change-accepted",
  what:
    "The controller accepts an ISR change from any client that names the leader and its broker " +
    "epoch.",
  breaks: ["I18", "I19"],
  focus: {
    ...logFocus(["forged leader", "disk stall"], {
      ...fastMachines,
      replicaLagMs: 300,
      brokers: 5,
      partitions: 5,
      minInsync: 1,
    }),
    intervalMs: 150,
  },
  edits: [
    {
      file: "packages/metadata/src/plan/brokers.ts",
      fragment: "|| broker.incarnationId === sender.incarnationId) return broker;",
      replacement: "|| sender.incarnationId !== null) return broker;",
    },
  ],
} satisfies Mutant;
