import type { Mutant } from "../mutant.ts";

export default {
  name: "move-throttle-never-resumes",
  what: "A copy that has had to wait for the throttle is never woken up.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
      moveBytesPerSecond: 1_000,
      thinkMs: 80,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["L3", "L7"],
  edits: [
    {
      file: "packages/broker/src/replicate/rate-limiter.ts",
      fragment: "if (this.#debtMs() === 0) return true;",
      replacement: "if (this.#debtMs() === 0 && !this.#waiters.has(wake)) return true;",
    },
    {
      file: "packages/broker/src/replicate/rate-limiter.ts",
      fragment: "first !== undefined && this.#debtMs() === 0",
      replacement: "false",
    },
  ],
} satisfies Mutant;
