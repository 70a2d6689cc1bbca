import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-plans-what-it-does-not-store",
  what: "An offset is encoded without its topic id, which only the planning coordinator then has.",
  breaks: ["I153"],
  focus: groupFocus(["kill"], { brokers: 2 }),
  edits: [
    {
      file: "packages/coordinators/src/groups/log/records.ts",
      fragment: "value.taggedExpireTimestamp === -1 ? 3 : 4;",
      replacement: "value.taggedExpireTimestamp === -1 ? 3 : 3;",
    },
  ],
} satisfies Mutant;
