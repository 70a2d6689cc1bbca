import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "pending-sync-not-reported",
  what: "A broker reports only completed operations, so a hung disk or link looks fast.",
  breaks: ["L16"],
  focus: logFocus(["reset"], { ...fastMachines, replicaLagMs: 5_000, thinkMs: 300 }),
  edits: [
    {
      file: "packages/base/src/progress.ts",
      fragment: "this.#longestMs, this.#lastMs, now - (this.#startMs ?? now)",
      replacement: "this.#longestMs, this.#lastMs",
    },
  ],
} satisfies Mutant;
