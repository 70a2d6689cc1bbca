import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-dead-letter-dropped",
  what: "Failed records are dropped while their dead-letter topic is missing, as in Kafka.",
  focus: shareFocus,
  breaks: ["I89"],
  edits: [
    {
      file: "packages/queues/src/share/dead-letters.ts",
      fragment: "topic === null ? null :",
      replacement: "topic === null || isFailure(view.topicState(topic)) ? null :",
    },
  ],
} satisfies Mutant;
