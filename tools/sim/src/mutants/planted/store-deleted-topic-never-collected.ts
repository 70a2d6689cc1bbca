import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "store-deleted-topic-never-collected",
  what: "The objects of a deleted topic stay forever.",
  breaks: ["L19"],
  focus: featureFocus(["reset"], {
    hasStore: true,
    storeFaultFraction: 0,
    backupRetentionMs: 1_000,
    uploadDelayMs: 200,
  }),
  edits: [
    {
      file: "packages/object-storage/src/collect/pass.ts",
      fragment: "deletedTopics.has(ref.topicId)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
