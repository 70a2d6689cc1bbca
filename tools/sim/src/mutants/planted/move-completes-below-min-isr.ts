import type { Mutant } from "../mutant.ts";

export default {
  name: "move-completes-below-min-isr",
  what: "A move completes although fewer than min.insync.replicas of its target are in sync.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
      minInsync: 3,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I58"],
  edits: [
    {
      file: "packages/metadata/src/plan/moves.ts",
      fragment: "inSync.length < Math.min(minInSyncReplicas(image, state, context), target.length)",
      replacement: "inSync.length === 0",
    },
  ],
} satisfies Mutant;
