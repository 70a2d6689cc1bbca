import type { Mutant } from "../mutant.ts";

export default {
  name: "degraded-broker-never-recovers",
  what: "A broker stays degraded although it keeps pace again.",
  focus: { shape: { replicaLagMs: 5_000, combined: false }, faults: ["reset"], intervalMs: 1_000 },
  breaks: ["L16"],
  edits: [
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "if (own === undefined) return false;",
      replacement: "return false;",
    },
  ],
} satisfies Mutant;
