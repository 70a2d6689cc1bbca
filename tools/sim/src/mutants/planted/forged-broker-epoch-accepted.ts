import type { Mutant } from "../mutant.ts";

export default {
  name: "forged-broker-epoch-accepted",
  what:
    "A leader believes a follower whose broker epoch is later than the one that the metadata " +
    "has, whatever its directories.",
  breaks: ["I17", "I16"],
  edits: [
    {
      file: "packages/broker/src/replicate/senders.ts",
      fragment: 'hello.brokerEpoch > known.brokerEpoch) return "ahead";',
      replacement: 'hello.brokerEpoch > known.brokerEpoch) return "known";',
    },
  ],
} satisfies Mutant;
