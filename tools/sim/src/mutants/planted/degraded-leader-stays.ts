import type { Mutant } from "../mutant.ts";

export default {
  name: "degraded-leader-stays",
  what: "A degraded broker keeps leading its partitions.",
  focus: { shape: { replicaLagMs: 5_000, combined: false }, faults: ["reset"], intervalMs: 1_000 },
  breaks: ["L16"],
  edits: [
    {
      file: "packages/metadata/src/plan/elections.ts",
      fragment: "if (isDegraded(image, brokerId)) return 2;",
      replacement: "",
    },
  ],
} satisfies Mutant;
