import type { Mutant } from "../mutant.ts";

export default {
  name: "recovery-truncates-synced-records",
  what: "Recovery truncates at a corrupt batch even if the records were durable.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/recovery/log-recovery.ts",
      fragment: "if (end.offset >= expected) return;",
      replacement: "if (end.offset >= 0) return;",
    },
  ],
} satisfies Mutant;
