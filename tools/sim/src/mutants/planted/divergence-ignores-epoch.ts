import type { Mutant } from "../mutant.ts";

export default {
  name: "divergence-ignores-epoch",
  what:
    "A follower whose last epoch is unknown to the leader is not truncated unless its log is " +
    "longer.",
  focus: {
    shape: { controllers: 1, combined: false, minInsync: 1, thinkMs: 20, partitions: 1 },
    faults: ["leader kills", "leader isolation"],
    intervalMs: 300,
  },
  breaks: ["I20", "B27"],
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "if (isSameEpoch && follower.logEnd <= agreed.end)",
      replacement: "if (follower.logEnd <= (isSameEpoch ? agreed.end : logEnd))",
    },
  ],
} satisfies Mutant;
