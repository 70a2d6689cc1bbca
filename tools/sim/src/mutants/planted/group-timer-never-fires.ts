import type { Mutant } from "../mutant.ts";

export default {
  name: "group-timer-never-fires",
  what: "The coordinator schedules no timer for a group's deadlines.",
  breaks: ["L5"],
  edits: [
    {
      file: "packages/broker/src/groups/alarms.ts",
      fragment: "this.#options.wake(groupId);",
      replacement: "void groupId;",
    },
  ],
} satisfies Mutant;
