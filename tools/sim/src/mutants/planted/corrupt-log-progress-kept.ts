import type { Mutant } from "../mutant.ts";

export default {
  name: "corrupt-log-progress-kept",
  what: "The leader keeps a follower's progress after its corrupt log was replaced.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      minInsync: 1,
      replicaLagMs: 300,
      partitions: 5,
      segmentBytes: 300,
      thinkMs: 20,
      storage: { tailBytesMax: 500, checkpointBytes: 4 << 10 },
    },
    faults: ["unrepairable rot", "late messages"],
    intervalMs: 40,
  },
  breaks: ["I16", "I17", "I18"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: 'attachedEpoch === state.leaderEpoch ? "attached" : "outside"',
      replacement: '"outside"',
    },
  ],
} satisfies Mutant;
