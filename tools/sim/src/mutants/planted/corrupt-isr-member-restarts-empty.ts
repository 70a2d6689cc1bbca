import type { Mutant } from "../mutant.ts";

export default {
  name: "corrupt-isr-member-restarts-empty",
  what: "A damaged log is begun anew while its replica counts as in sync.",
  breaks: ["I16", "B41"],
  edits: [
    {
      file: "packages/broker/src/maintenance/partition-manager.ts",
      fragment: "if (isMember || partition.attachedEpoch === leaderEpoch) {",
      replacement: "if (leaderEpoch < 0) {",
    },
  ],
} satisfies Mutant;
