import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-deleted-offset-stays",
  what: "OffsetDelete is acknowledged, but no tombstone is written.",
  breaks: ["I41"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/delete-offsets.ts",
      fragment: "deleteOffsets(draft, [{ topic, partition, committed }]);",
      replacement: "deleteOffsets(draft, []);",
    },
  ],
} satisfies Mutant;
