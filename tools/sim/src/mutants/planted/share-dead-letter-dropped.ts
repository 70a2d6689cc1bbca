import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "share-dead-letter-dropped",
  what: "Failed records are dropped while their dead-letter topic is missing, as in Kafka.",
  breaks: ["I89"],
  focus: featureFocus(["reset"], { shareMembers: 3, usesQueueWorkers: false }),
  edits: [
    {
      file: "packages/queues/src/share/dead-letters.ts",
      fragment: "topic === null ? null :",
      replacement: "topic === null || isFailure(view.topicState(topic)) ? null :",
    },
  ],
} satisfies Mutant;
