import type { Mutant } from "../mutant.ts";

export default {
  name: "move-removal-keeps-leader-epoch",
  what:
    "Removing a follower begins no leader epoch, so the position of its deleted log still " +
    "counts.",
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
      file: "packages/metadata/src/replay-partitions.ts",
      fragment: "leader === before.leader && keepsReplicas",
      replacement: "leader === before.leader",
    },
  ],
} satisfies Mutant;
