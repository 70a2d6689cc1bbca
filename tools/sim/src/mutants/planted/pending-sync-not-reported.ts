import type { Mutant } from "../mutant.ts";

export default {
  name: "pending-sync-not-reported",
  what: "A broker reports only completed operations, so a hung disk or link looks fast.",
  focus: { shape: { replicaLagMs: 5_000, combined: false }, faults: ["reset"], intervalMs: 1_000 },
  breaks: ["L16"],
  edits: [
    {
      file: "packages/base/src/progress.ts",
      fragment: "this.#longestMs, this.#lastMs, now - (this.#startMs ?? now)",
      replacement: "this.#longestMs, this.#lastMs",
    },
  ],
} satisfies Mutant;
