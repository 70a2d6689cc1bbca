import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-timer-never-fires",
  what: "The coordinator schedules no timer for a group's deadlines.",
  breaks: ["L5"],
  focus: groupFocus(["reset"]),
  edits: [
    {
      file: "packages/broker/src/coordinator/key-timers.ts",
      fragment: "this.#options.onDue(key);",
      replacement: "void key;",
    },
  ],
} satisfies Mutant;
