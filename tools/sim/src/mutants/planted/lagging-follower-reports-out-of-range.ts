import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "lagging-follower-reports-out-of-range",
  what: "A follower serves fetches for offsets that it has not replicated yet.",
  breaks: ["I15"],
  focus: logFocus(["one-way cut", "late messages"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    racks: 3,
    erratic: true,
    readers: 2,
    thinkMs: 20,
    minInsync: 1,
    replicaLagMs: 300,
  }),
  edits: [
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "this.isReplicating && offset <= this.highWatermark && !isOnlyOnLeader",
      replacement: "offset >= 0 || isOnlyOnLeader",
    },
  ],
} satisfies Mutant;
