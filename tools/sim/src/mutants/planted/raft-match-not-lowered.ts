import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-match-not-lowered",
  what: "The leader keeps the match index of a follower that has lost its log's tail.",
  focus: {
    shape: {
      controllers: 3,
      spareControllers: 0,
      brokers: 1,
      combined: false,
      thinkMs: 300,
      controller: { snapshotIntervalEntries: 10_000 },
    },
    faults: ["store data loss"],
    intervalMs: 300,
  },
  breaks: ["I6", "B22"],
  edits: [
    {
      file: "packages/raft/src/follower-progress.ts",
      fragment: "progress.match = Math.min(progress.match, hint.index);",
      replacement: "",
    },
  ],
} satisfies Mutant;
