import type { Mutant } from "../mutant.ts";

export default {
  name: "idle-broker-degraded",
  what: "A slow broker is degraded although no commit waits for it.",
  focus: { shape: { replicaLagMs: 5_000, combined: false }, faults: ["reset"], intervalMs: 1_000 },
  breaks: ["I75"],
  edits: [
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "return delaysCommits || peakMs >= progressWindowMs;",
      replacement: "return true;",
    },
  ],
} satisfies Mutant;
