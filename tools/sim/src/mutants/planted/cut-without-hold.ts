import type { Mutant } from "../mutant.ts";

export default {
  name: "cut-without-hold",
  what: "High watermarks advance while the other brokers record theirs for a backup.",
  profile: "restore",
  storeAccident: "none",
  breaks: ["I101"],
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "if (leader.holdCount > 0) return false;",
      replacement: "",
    },
  ],
} satisfies Mutant;
