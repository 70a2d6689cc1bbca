import type { Mutant } from "../mutant.ts";

export default {
  name: "budget-kept-after-failover",
  what: "A coordinator that has lost its partition still charges the principals for its state.",
  breaks: ["I84"],
  edits: [
    {
      file: "packages/broker/src/coordinator/shard.ts",
      fragment: "this.#ledger.close();",
      replacement: "",
    },
  ],
} satisfies Mutant;
