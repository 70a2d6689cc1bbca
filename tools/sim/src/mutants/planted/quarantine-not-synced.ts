import type { Mutant } from "../mutant.ts";

export default {
  name: "quarantine-not-synced",
  what: "A follower truncates its log before the quarantined copy is durable.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/storage/src/log/quarantined-records.ts",
      fragment: "await files.syncDirectory(temporary);",
      replacement: "",
    },
  ],
} satisfies Mutant;
