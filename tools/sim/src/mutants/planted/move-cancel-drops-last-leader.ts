import type { Mutant } from "../mutant.ts";

export default {
  name: "move-cancel-drops-last-leader",
  what:
    "A cancellation drops the new replicas although the partition depends on them " +
    "(KAFKA-14424).",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 5,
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
      fragment: "if (available.length >= needed) return reverted;",
      replacement: "if (reverted.isr.length > 0) return reverted;",
    },
  ],
} satisfies Mutant;
