import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-commits-unprocessed-record",
  what: "A record counts as finished as soon as the consumer's loop receives it.",
  breaks: ["I41"],
  focus: groupFocus(["reset"], { groups: 2 }),
  edits: [
    {
      file: "packages/client/src/group/group-loop.ts",
      fragment: "activeWork.begin(work, nowMs);",
      replacement: "activeWork.begin(work, nowMs); ownership.finish(work);",
    },
  ],
} satisfies Mutant;
