import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-session-config-ignored",
  what: "The coordinator ignores a group's own session timeout and uses the broker's.",
  breaks: ["I39"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/consumer/timeouts.ts",
      fragment: "own ?? context.settings.consumerSessionTimeoutMs",
      replacement: "context.settings.consumerSessionTimeoutMs",
    },
  ],
} satisfies Mutant;
