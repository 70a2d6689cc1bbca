import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "slow-broker-not-compared",
  what: "A slow broker is degraded even if its peers are just as slow.",
  breaks: ["I75"],
  focus: logFocus(["reset"], { ...fastMachines, replicaLagMs: 5_000, thinkMs: 300 }),
  edits: [
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "if (!isMuchSlower(disk.sustainedMs, peersMs) || sharesLoad) return null;",
      replacement: "",
    },
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "if (!isMuchSlower(sync.sustainedMs, syncsMs, slowSyncMsMin)) return null;",
      replacement: "",
    },
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "behind.length === members.length ? [] :",
      replacement: "",
    },
  ],
} satisfies Mutant;
