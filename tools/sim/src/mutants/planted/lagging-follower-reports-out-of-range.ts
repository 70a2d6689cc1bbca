import type { Mutant } from "../mutant.ts";

export default {
  name: "lagging-follower-reports-out-of-range",
  what: "A follower answers for offsets of which it was not told yet.",
  focus: {
    shape: { racks: 3, erratic: true, readers: 2, thinkMs: 20, partitions: 1, minInsync: 1 },
    faults: ["isolate", "late messages"],
    intervalMs: 300,
  },
  breaks: ["I15"],
  edits: [
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "this.isReplicating && offset <= this.highWatermark && !isAtLeader",
      replacement: "offset >= 0 || isAtLeader",
    },
  ],
} satisfies Mutant;
