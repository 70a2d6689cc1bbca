import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "move-cancel-drops-last-leader",
  what:
    "A cancellation drops the new replicas although the partition depends on them " +
    "(KAFKA-14424).",
  breaks: ["I58"],
  focus: logFocus(["kill"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    moveIntervalMs: 50,
    thinkMs: 300,
    partitions: 3,
    brokers: 5,
    minInsync: 3,
  }),
  edits: [
    {
      file: "packages/metadata/src/plan/moves.ts",
      fragment: "if (available.length >= needed) return reverted;",
      replacement: "if (reverted.isr.length > 0) return reverted;",
    },
  ],
} satisfies Mutant;
