import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-goes-all-at-once",
  what: "A tight disk gives up more than it needs to.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-rule.ts",
      fragment: "    wantedBytes -= sizeBytes;\n",
      replacement: "",
    },
  ],
} satisfies Mutant;
