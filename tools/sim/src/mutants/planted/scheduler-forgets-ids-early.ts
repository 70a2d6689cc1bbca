import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "scheduler-forgets-ids-early",
  what: "The scheduler forgets all remembered ids as soon as the first one expires.",
  breaks: ["I121"],
  focus: logFocus(["reset"], { ...fastMachines, brokers: 1, scheduleWriters: 2, thinkMs: 300 }),
  edits: [
    {
      file: "packages/coordinators/src/scheduler/machine.ts",
      fragment: "untilMs > nowMs || ",
      replacement: "",
    },
  ],
} satisfies Mutant;
