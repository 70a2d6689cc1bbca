import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "budget-kept-after-failover",
  what: "A coordinator that has lost its partition still charges the principals for its state.",
  breaks: ["I84"],
  focus: groupFocus(["coordinator deposed"], { brokers: 3 }),
  edits: [
    {
      file: "packages/broker/src/coordinator/shard.ts",
      fragment: "this.#ledger.close();",
      replacement: "",
    },
  ],
} satisfies Mutant;
