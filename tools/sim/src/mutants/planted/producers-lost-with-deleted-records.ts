import type { Mutant } from "../mutant.ts";

export default {
  name: "producers-lost-with-deleted-records",
  what: "Who wrote deleted records is forgotten at the next start, which stores a retry again.",
  breaks: ["I27"],
  edits: [
    {
      file: "packages/broker/src/replicas/partition.ts",
      fragment: "await producers.snapshotCovering(start)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
