import type { Mutant } from "../mutant.ts";

export default {
  name: "forged-broker-epoch-accepted",
  what: "A leader trusts a follower with an unknown broker epoch, whatever its directory ids.",
  focus: {
    shape: { controllers: 1, combined: false },
    faults: ["forged follower"],
    intervalMs: 100,
  },
  breaks: ["I17", "I16"],
  edits: [
    {
      file: "packages/broker/src/ports/broker-identity.ts",
      fragment: 'hello.brokerEpoch > known.brokerEpoch) return "ahead";',
      replacement: 'hello.brokerEpoch > known.brokerEpoch) return "known";',
    },
  ],
} satisfies Mutant;
