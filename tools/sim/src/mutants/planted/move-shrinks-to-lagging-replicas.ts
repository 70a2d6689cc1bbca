import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "move-shrinks-to-lagging-replicas",
  what: "A move to fewer replicas completes although some of them are out of sync (KAFKA-15665).",
  breaks: ["I58"],
  focus: logFocus(["kill"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    moveIntervalMs: 50,
    thinkMs: 300,
    partitions: 3,
    brokers: 4,
    minInsync: 1,
  }),
  edits: [
    {
      file: "packages/metadata/src/plan/moves.ts",
      fragment: "target.length < reassignment.original.length ? target : reassignment.adding",
      replacement: "reassignment.adding",
    },
  ],
} satisfies Mutant;
