import type { Mutant } from "../mutant.ts";

export default {
  name: "quarantine-outlives-topic",
  what: "The deletion of a topic leaves its quarantined records on the disk.",
  focus: "disasters",
  breaks: ["L20"],
  edits: [
    {
      file: "packages/broker/src/maintenance/log-quarantine.ts",
      fragment: "({ id }) => isTopicDeleted(view.image, id.topicId)",
      replacement: "() => false",
    },
  ],
} satisfies Mutant;
