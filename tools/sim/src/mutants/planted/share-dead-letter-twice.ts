import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-dead-letter-twice",
  what: "After an error or a failover, an intent's dead letters are appended as a new batch.",
  focus: shareFocus,
  breaks: ["I89"],
  edits: [
    {
      file: "packages/queues/src/share/dead-letters.ts",
      fragment: "intent.queueTopicId !== leader.ref.topicId",
      replacement: "true",
    },
  ],
} satisfies Mutant;
