import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "isr-broker-epoch-ignored",
  what:
    "Neither leader nor controller checks the broker epoch of a joining follower, and the leader" +
    " keeps the stream of its previous process.",
  breaks: ["I18", "B33"],
  focus: {
    ...logFocus(["restart storm", "late messages"], {
      ...fastMachines,
      controller: { disconnectGraceMs: 10 },
      partitions: 3,
      thinkMs: 300,
    }),
    intervalMs: 40,
  },
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "if (registered.brokerEpoch !== follower.brokerEpoch) return false;",
      replacement: "",
    },
    {
      file: "packages/replication/src/isr.ts",
      fragment: "if (isReplaced) resetPosition(follower);",
      replacement: "",
    },
    {
      file: "packages/broker/src/push/senders.ts",
      fragment: "(after !== null && after.brokerEpoch <= sender.brokerEpoch)",
      replacement: "after !== null",
    },
    {
      file: "packages/metadata/src/plan/partitions.ts",
      fragment: "checkBrokerEpochs(draft.image, current, change.isr) ??",
      replacement: "",
    },
  ],
} satisfies Mutant;
