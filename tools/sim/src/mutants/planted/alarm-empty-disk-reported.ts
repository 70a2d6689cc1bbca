import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-empty-disk-reported",
  what: "Health takes the free space of a disk for its used space.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/model/src/health/storage-rules.ts",
      fragment: "(totalBytes - usableBytes)",
      replacement: "usableBytes",
    },
  ],
} satisfies Mutant;
