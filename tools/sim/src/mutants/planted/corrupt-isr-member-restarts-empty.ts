import type { Mutant } from "../mutant.ts";

export default {
  name: "corrupt-isr-member-restarts-empty",
  what: "A corrupt log is replaced by an empty one while its replica is still in the ISR.",
  breaks: ["I16", "B41"],
  edits: [
    {
      file: "packages/broker/src/maintenance/partition-manager.ts",
      fragment: "if (isMember || partition.attachedEpoch === leaderEpoch) {",
      replacement: "if (leaderEpoch < 0) {",
    },
  ],
} satisfies Mutant;
