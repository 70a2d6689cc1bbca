import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-deleted-topic-never-collected",
  what: "The objects of a deleted topic stay forever.",
  focus: storeFocus,
  breaks: ["L19"],
  edits: [
    {
      file: "packages/object-storage/src/collect/pass.ts",
      fragment: "deletedTopics.has(ref.topicId)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
