import type { Mutant } from "../mutant.ts";

export default {
  name: "group-takeover-ends-sessions",
  what: "A new coordinator gives up members that it has not heard, instead of waiting.",
  focus: {
    shape: { groups: 1, minInsync: 1 },
    faults: ["clean restart"],
    intervalMs: 700,
  },
  breaks: ["I39"],
  edits: [
    {
      file: "packages/coordinators/src/take-over.ts",
      fragment: "deadline: now + member.sessionTimeoutMs",
      replacement: "deadline: now",
    },
  ],
} satisfies Mutant;
