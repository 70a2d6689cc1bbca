import type { Mutant } from "../mutant.ts";

export default {
  name: "move-restart-deletes-new-log",
  what:
    "A restarted broker takes the log of a replica that has returned for the one from before " +
    "its removal.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I59"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: "if (!isJoining || completeReplicas(state).includes(nodeId)) return false;",
      replacement: "",
    },
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: "found.epochs.lastEpoch < possibleRemovalEpochOf(",
      replacement: "-1 < possibleRemovalEpochOf(",
    },
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: 'if (completeReplicas(state).includes(nodeId)) return "complete";',
      replacement: "",
    },
  ],
} satisfies Mutant;
