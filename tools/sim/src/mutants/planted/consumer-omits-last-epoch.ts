import type { Mutant } from "../mutant.ts";

export default {
  name: "consumer-omits-last-epoch",
  what: "A consumer fetches without its last epoch, and skips records after an unclean election.",
  focus: "disasters",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/client/src/consumer/fetch-loop.ts",
      fragment: "return epoch <= currentLeaderEpoch ? epoch : -1;",
      replacement: "return -1;",
    },
  ],
} satisfies Mutant;
