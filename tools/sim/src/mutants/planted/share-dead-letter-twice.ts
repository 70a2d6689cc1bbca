import type { Mutant } from "../mutant.ts";
import { featureFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "share-dead-letter-twice",
  what: "After an error or a failover, an intent's dead letters are appended as a new batch.",
  breaks: ["I89"],
  focus: featureFocus(["kill"], { shareMembers: 3, usesQueueWorkers: false, syncMs: slowSyncs }),
  edits: [
    {
      file: "packages/queues/src/share/dead-letters.ts",
      fragment: "intent.queueTopicId !== leader.ref.topicId",
      replacement: "true",
    },
  ],
} satisfies Mutant;
