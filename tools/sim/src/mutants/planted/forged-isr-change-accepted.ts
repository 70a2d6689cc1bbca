import type { Mutant } from "../mutant.ts";

export default {
  name: "forged-isr-change-accepted",
  what: "Whoever names a leader and its broker epoch says who is in sync, and need not be it.",
  breaks: ["I18", "I19"],
  edits: [
    {
      file: "packages/metadata/src/plan/brokers.ts",
      fragment: "|| broker.incarnationId === sender.incarnationId) return broker;",
      replacement: "|| sender.incarnationId !== null) return broker;",
    },
  ],
} satisfies Mutant;
