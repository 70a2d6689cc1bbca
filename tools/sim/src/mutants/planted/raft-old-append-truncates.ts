import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-old-append-truncates",
  what: "A duplicate append truncates the entries that follow it.",
  focus: {
    shape: {
      controllers: 5,
      brokers: 1,
      raftLoss: 0.1,
      raft: { appendEntriesMax: 1, appendsInFlightMax: 16 },
      network: { latencyMs: { min: 5, max: 12 } },
    },
    faults: ["administration", "reset"],
    intervalMs: 40,
  },
  breaks: ["I5", "B8"],
  edits: [
    {
      file: "packages/raft/src/follower.ts",
      fragment: "if (firstNew < 0) return false;",
      replacement:
        "if (firstNew < 0) {\n    " +
        "const end = entries.at(-1)?.index ?? log.last.index;\n    " +
        "if (end < log.last.index) context.truncateFrom(end + 1);\n    " +
        "return false;\n  " +
        "}",
    },
  ],
} satisfies Mutant;
