import type { Mutant } from "../mutant.ts";

export default {
  name: "move-log-dropped-when-move-starts",
  what:
    "A follower gives up its log as soon as a move lists it as leaving, and not when the move " +
    "ends.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I59"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/partition-manager.ts",
      fragment: "const isAssigned = state?.replicas.includes(nodeId) === true;",
      replacement:
        "const leaves = state?.leader !== nodeId && " +
        "state?.reassignment?.removing.includes(nodeId);\n" +
        "const isAssigned = state?.replicas.includes(nodeId) === true && !leaves;",
    },
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: 'if (completeReplicas(state).includes(nodeId)) return "complete";',
      replacement: "",
    },
  ],
} satisfies Mutant;
