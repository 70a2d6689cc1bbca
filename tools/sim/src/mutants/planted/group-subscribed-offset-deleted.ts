import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-subscribed-offset-deleted",
  what: "OffsetDelete removes an offset of a topic that a member subscribes to.",
  breaks: ["I40"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/delete-offsets.ts",
      fragment: " || subscribed.has(topic);",
      replacement: ";",
    },
  ],
} satisfies Mutant;
