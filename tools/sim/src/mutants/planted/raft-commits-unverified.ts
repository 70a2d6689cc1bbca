import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-commits-unverified",
  what: "A follower commits entries that it has not matched against the leader's log.",
  focus: {
    shape: {
      controllers: 5,
      brokers: 1,
      raftLoss: 0.1,
      raft: { appendEntriesMax: 1 },
      controller: { snapshotIntervalEntries: 10_000 },
      network: { latencyMs: { min: 5, max: 12 } },
    },
    faults: ["Raft leader crashes", "controller cut off", "administration"],
    intervalMs: 100,
  },
  breaks: ["I4", "I7"],
  edits: [
    {
      file: "packages/raft/src/follower.ts",
      fragment: "Math.min(message.commit, role.verified)",
      replacement: "Math.min(message.commit, log.last.index)",
    },
  ],
} satisfies Mutant;
