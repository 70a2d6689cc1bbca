import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-goes-however-small",
  what: "A surplus goes although it cannot relieve the disk.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-rule.ts",
      fragment: "totalBytes - Math.max(negligibleBytesMin, freeBytes * negligibleFraction)",
      replacement: "totalBytes",
    },
  ],
} satisfies Mutant;
