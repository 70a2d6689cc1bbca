import type { Mutant } from "../mutant.ts";

export default {
  name: "move-shrinks-to-lagging-replicas",
  what: "A move to fewer replicas completes although some of them are out of sync (KAFKA-15665).",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
      minInsync: 1,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I58"],
  edits: [
    {
      file: "packages/metadata/src/plan/moves.ts",
      fragment: "target.length < reassignment.original.length ? target : reassignment.adding",
      replacement: "reassignment.adding",
    },
  ],
} satisfies Mutant;
