import type { Mutant } from "../mutant.ts";

export default {
  name: "quarantine-trusts-high-watermark",
  what: "A follower quarantines only the records below the high watermark that it knows.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "return epoch < recoveryEpoch ?",
      replacement: "return false ?",
    },
  ],
} satisfies Mutant;
