import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-gives-up-busy-partition",
  what: "A member releases a partition without waiting for the record that it is processing.",
  breaks: ["I39"],
  focus: groupFocus(["reset"], { groups: 2 }),
  edits: [
    {
      file: "packages/client/src/group/ownerships.ts",
      fragment: "await activeWork.without(",
      replacement: "void activeWork.without(",
    },
  ],
} satisfies Mutant;
