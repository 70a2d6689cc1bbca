import type { Mutant } from "../mutant.ts";

export default {
  name: "isr-broker-epoch-ignored",
  what:
    "Neither leader nor controller looks whether a joining follower is still the process that " +
    "caught up, and the leader counts on the stream of one that was replaced.",
  focus: {
    shape: { controllers: 1, combined: false, minInsync: 1, thinkMs: 20 },
    faults: ["lost disk", "kill", "late messages", "control plane cut"],
    intervalMs: 100,
  },
  breaks: ["I18", "B33"],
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
      file: "packages/broker/src/replicate/senders.ts",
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
