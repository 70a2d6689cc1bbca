import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-restarted-voter-does-not-wait",
  what: "A voter whose directory was rolled back elects a leader that lacks committed entries.",
  breaks: ["I1", "I4"],
  focus: {
    shape: {
      controllers: 3,
      spareControllers: 0,
      combined: true,
      producers: 1,
      readers: 1,
      thinkMs: 300,
      partitions: 1,
      raft: { restartWaitMs: 3_000 },
      controller: { autoJoin: false },
    },
    faults: ["metadata rolled back", "kill"],
    intervalMs: 300,
  },
  edits: [
    {
      file: "packages/raft/src/restart.ts",
      fragment: "if (survey === null) return true;",
      replacement: "return true;",
    },
  ],
} satisfies Mutant;
