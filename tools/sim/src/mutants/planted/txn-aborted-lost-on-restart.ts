import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-aborted-lost-on-restart",
  what: "A replica that loads a producer snapshot forgets its aborted transactions.",
  breaks: ["I31", "I38"],
  focus: transactionFocus(["kill", "clean restart"], { segmentBytes: 300 }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-replay.ts",
      fragment: "    abortedRows,\n  });",
      replacement: "    abortedRows: new Float64Array(0),\n  });",
    },
  ],
} satisfies Mutant;
