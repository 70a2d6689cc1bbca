import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-live-offsets-expire",
  what: "Offsets expire while their group has members.",
  breaks: ["I41", "B58"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/subscribed-topics.ts",
      fragment: '!== "consumer") return "unknown";',
      replacement: '!== "consumer") return new Set();',
    },
  ],
} satisfies Mutant;
