import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "unclean-leader-elected",
  what: "If no ISR member is alive, any replica is elected, whatever the topic's config says.",
  breaks: ["I16", "B36"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/metadata/src/plan/elections.ts",
      fragment: "return topicConfigValue(",
      replacement: 'return topic !== "" || topicConfigValue(',
    },
  ],
} satisfies Mutant;
