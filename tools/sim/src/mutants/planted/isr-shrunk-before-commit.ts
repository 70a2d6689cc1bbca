import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "isr-shrunk-before-commit",
  what: "The leader stops waiting for a follower as soon as it proposes its removal.",
  breaks: ["I19", "B34"],
  focus: logFocus(["late messages", "one-way cut", "reset"], { replicaLagMs: 300 }),
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "leader.proposal = { leaderEpoch, partitionEpoch, isr };",
      replacement:
        "leader.proposal = { leaderEpoch, partitionEpoch, isr };\n  " +
        "const proposed = new Set(isr.map((member) => member.nodeId));\n  " +
        "leader.isr = leader.isr.filter((nodeId) => proposed.has(nodeId));",
    },
  ],
} satisfies Mutant;
