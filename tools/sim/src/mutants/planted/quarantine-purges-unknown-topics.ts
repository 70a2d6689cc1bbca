import type { Mutant } from "../mutant.ts";

export default {
  name: "quarantine-purges-unknown-topics",
  what: "A broker takes a topic that the quorum has forgotten for a deleted one.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/broker/src/maintenance/log-quarantine.ts",
      fragment: "isTopicDeleted(view.image, id.topicId)",
      replacement: "!view.image.topics.has(id.topicId)",
    },
    {
      file: "packages/broker/src/maintenance/log-quarantine.ts",
      fragment: "isTopicDeleted(this.#options.view.image, id.topicId)",
      replacement: "!this.#options.view.image.topics.has(id.topicId)",
    },
  ],
} satisfies Mutant;
