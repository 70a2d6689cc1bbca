import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "move-throttle-never-resumes",
  what: "A copy that has had to wait for the throttle is never woken up.",
  breaks: ["L3", "L7"],
  focus: {
    ...logFocus(["reset"], {
      ...fastMachines,
      brokers: 4,
      moveIntervalMs: 400,
      moveBytesPerSecond: 1_000,
      thinkMs: 20,
      recordsPerBatchMax: 10,
    }),
    intervalMs: 1000,
  },
  edits: [
    {
      file: "packages/broker/src/push/rate-limiter.ts",
      fragment: "if (this.#debtMs() === 0) return true;",
      replacement: "if (this.#debtMs() === 0 && !this.#waiters.has(wake)) return true;",
    },
    {
      file: "packages/broker/src/push/rate-limiter.ts",
      fragment: "first !== undefined && this.#debtMs() === 0",
      replacement: "false",
    },
  ],
} satisfies Mutant;
