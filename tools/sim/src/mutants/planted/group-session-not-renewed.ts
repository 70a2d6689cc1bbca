import type { Mutant } from "../mutant.ts";

export default {
  name: "group-session-not-renewed",
  what: "A member's session expires although it sends heartbeats.",
  breaks: ["I39"],
  edits: [
    {
      file: "packages/coordinators/src/groups/consumer/sessions.ts",
      fragment: "deadlines: deadlines.set(memberId, deadline),",
      replacement:
        "deadlines: deadlines.has(memberId) ? deadlines : deadlines.set(memberId, deadline),",
    },
  ],
} satisfies Mutant;
