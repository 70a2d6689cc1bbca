import type { Mutant } from "../mutant.ts";

export default {
  name: "corrupt-log-progress-kept",
  what: "The leader keeps a follower's progress after its corrupt log was replaced.",
  breaks: ["I16", "I17", "I18"],
  edits: [
    {
      file: "packages/broker/src/maintenance/partition-manager.ts",
      fragment: "if (isMember || partition.attachedEpoch === leaderEpoch) {",
      replacement: "if (isMember) {",
    },
  ],
} satisfies Mutant;
