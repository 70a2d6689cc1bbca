import type { Mutant } from "../mutant.ts";
import { rareCheckpoints, slowSyncs, transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-decision-not-resumed",
  what: "A new coordinator does not write the markers of the decisions that it has loaded.",
  breaks: ["I32", "L6", "B52"],
  focus: transactionFocus(["kill"], {
    segmentBytes: 1 << 20,
    storage: rareCheckpoints,
    combined: true,
    syncMs: slowSyncs,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/broker/src/transactions/transaction-shard.ts",
      fragment: "if (!isPrepared(metadata)) continue;",
      replacement: "continue;",
    },
  ],
} satisfies Mutant;
