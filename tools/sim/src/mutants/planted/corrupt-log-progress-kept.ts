import type { Mutant } from "../mutant.ts";

export default {
  name: "corrupt-log-progress-kept",
  what: "What a leader heard of a damaged log counts for the empty one that takes its place.",
  breaks: ["I16", "I17", "I18"],
  edits: [
    {
      file: "packages/broker/src/maintenance/partition-manager.ts",
      fragment: "if (isMember || partition.attachedEpoch === leaderEpoch) {",
      replacement: "if (isMember) {",
    },
  ],
} satisfies Mutant;
