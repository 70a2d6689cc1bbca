import type { Mutant } from "../mutant.ts";

export default {
  name: "degraded-follower-leaves-one-replica",
  what: "A degraded follower leaves an ISR of two.",
  focus: { shape: { replicaLagMs: 5_000, combined: false }, faults: ["reset"], intervalMs: 1_000 },
  breaks: ["I74"],
  edits: [
    {
      file: "packages/base/src/progress.ts",
      fragment: "return Math.max(2, minIsr);",
      replacement: "return minIsr;",
    },
  ],
} satisfies Mutant;
