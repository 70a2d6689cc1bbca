import type { Mutant } from "../mutant.ts";

export default {
  name: "move-deletes-before-verification",
  what: "A removed replica is deleted although a remaining one has a corrupt batch.",
  focus: {
    shape: { durability: "fsync", brokers: 4, moveIntervalMs: 50 },
    faults: ["live rot"],
    intervalMs: 300,
  },
  breaks: ["I78"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/log-remover.ts",
      fragment: "await otherReplicas.isIntact(member, state, sinceMs)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
