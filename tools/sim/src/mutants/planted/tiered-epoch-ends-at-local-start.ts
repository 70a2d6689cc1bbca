import type { Mutant } from "../mutant.ts";

export default {
  name: "tiered-epoch-ends-at-local-start",
  what: "A diverged consumer of a tiered topic is rewound only to the start of the local log.",
  focus: "disasters",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/broker/src/fetch/fetch-reader.ts",
      fragment: "if (local.end < 0 || local.end > replica.localStart) return local;",
      replacement: "return local;",
    },
  ],
} satisfies Mutant;
