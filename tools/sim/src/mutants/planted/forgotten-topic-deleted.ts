import type { Mutant } from "../mutant.ts";

export default {
  name: "forgotten-topic-deleted",
  what: "A broker deletes the logs of a topic that a metadata snapshot lacks.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: "isTopicDeleted(view.image, id.topicId)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
