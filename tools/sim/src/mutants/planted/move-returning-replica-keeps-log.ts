import type { Mutant } from "../mutant.ts";

export default {
  name: "move-returning-replica-keeps-log",
  what: "A broker that was down while its replica left and returned goes on with its old log.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I44", "I59"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/partition-manager.ts",
      fragment: "if (hasOldLog) this.#removeLog(partition);",
      replacement: "",
    },
  ],
} satisfies Mutant;
