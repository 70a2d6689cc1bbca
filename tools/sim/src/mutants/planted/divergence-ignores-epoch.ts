import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "divergence-ignores-epoch",
  what:
    "A follower whose last epoch is unknown to the leader is not truncated unless its log is " +
    "longer.",
  breaks: ["I20", "B27"],
  focus: logFocus(["leader kills", "leader isolation"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    minInsync: 1,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "if (isSameEpoch && follower.logEnd <= agreed.end)",
      replacement: "if (follower.logEnd <= (isSameEpoch ? agreed.end : logEnd))",
    },
  ],
} satisfies Mutant;
