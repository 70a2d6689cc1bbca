import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "producers-lost-with-deleted-records",
  what: "The producers of deleted records are lost at the next start, so a retry is stored again.",
  breaks: ["I27"],
  focus: {
    ...logFocus(["kill"], {
      ...fastMachines,
      brokers: 1,
      combined: true,
      idempotent: 2,
      deleters: 1,
      erratic: true,
      thinkMs: 20,
      segmentBytes: 1 << 20,
      storage: rareCheckpoints,
    }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/broker/src/replicas/partition.ts",
      fragment: "await producers.snapshotCovering(start)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
