import type { Mutant } from "../mutant.ts";

export default {
  name: "truncation-forgets-producers",
  what: "A truncation removes the last snapshot that has the producers of deleted records.",
  focus: { disaster: "unclean election after a deletion" },
  breaks: ["I27"],
  edits: [
    {
      file: "packages/storage/src/log/log-snapshots.ts",
      fragment: "if (end <= offset) return;",
      replacement: "if (offset >= 0) return;",
    },
  ],
} satisfies Mutant;
