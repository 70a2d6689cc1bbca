import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-session-not-renewed",
  what: "A member's session expires although it sends heartbeats.",
  breaks: ["I39"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/consumer/sessions.ts",
      fragment: "deadlines: deadlines.set(memberId, deadline),",
      replacement:
        "deadlines: deadlines.has(memberId) ? deadlines : deadlines.set(memberId, deadline),",
    },
  ],
} satisfies Mutant;
