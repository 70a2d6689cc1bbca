import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "idle-broker-degraded",
  what: "A slow broker is degraded although no commit waits for it.",
  breaks: ["I75"],
  focus: logFocus(["reset"], { ...fastMachines, replicaLagMs: 5_000, thinkMs: 300 }),
  edits: [
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "return delaysCommits || peakMs >= progressWindowMs;",
      replacement: "return true;",
    },
  ],
} satisfies Mutant;
