import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "recovery-truncates-synced-records",
  what: "Recovery truncates at a corrupt batch even if the records were durable.",
  breaks: ["I13", "I16"],
  focus: logFocus(["journal rot"], {
    ...fastMachines,
    storage: rareCheckpoints,
    segmentBytes: 1 << 20,
  }),
  edits: [
    {
      file: "packages/storage/src/recovery/log-recovery.ts",
      fragment: "if (end.offset >= expected) return;",
      replacement: "if (end.offset >= 0) return;",
    },
  ],
} satisfies Mutant;
