import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-goes-smallest-first",
  what: "The partition with the least surplus gives it up first.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-rule.ts",
      fragment: "b.surplusBytes - a.surplusBytes",
      replacement: "a.surplusBytes - b.surplusBytes",
    },
  ],
} satisfies Mutant;
