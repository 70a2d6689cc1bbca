import type { Mutant } from "../mutant.ts";

export default {
  name: "lagging-follower-reports-out-of-range",
  what: "A follower serves fetches for offsets that it has not replicated yet.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      racks: 3,
      erratic: true,
      readers: 2,
      thinkMs: 20,
      partitions: 1,
      minInsync: 1,
      replicaLagMs: 300,
      controller: { disconnectGraceMs: 10 },
    },
    faults: ["kill", "disk stall", "one-way cut"],
    intervalMs: 300,
  },
  breaks: ["I15"],
  edits: [
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "this.isReplicating && offset <= this.highWatermark && !isOnlyOnLeader",
      replacement: "offset >= 0 || isOnlyOnLeader",
    },
  ],
} satisfies Mutant;
