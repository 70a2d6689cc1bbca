import type { Mutant } from "../mutant.ts";

export default {
  name: "group-timer-never-fires",
  what: "Nobody is told to wake a group whose time has come.",
  breaks: ["L5"],
  edits: [
    {
      file: "packages/broker/src/groups/alarms.ts",
      fragment: "this.#options.wake(groupId);",
      replacement: "void groupId;",
    },
  ],
} satisfies Mutant;
