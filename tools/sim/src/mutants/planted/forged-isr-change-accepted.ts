import type { Mutant } from "../mutant.ts";

export default {
  name: "forged-isr-change-accepted",
  what:
    "The controller accepts an ISR change from any client that names the leader and its broker " +
    "epoch.",
  breaks: ["I18", "I19"],
  edits: [
    {
      file: "packages/metadata/src/plan/brokers.ts",
      fragment: "|| broker.incarnationId === sender.incarnationId) return broker;",
      replacement: "|| sender.incarnationId !== null) return broker;",
    },
  ],
} satisfies Mutant;
