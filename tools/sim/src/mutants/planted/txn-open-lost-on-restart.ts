import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-open-lost-on-restart",
  what: "A replica that loads a producer snapshot forgets its open transactions.",
  breaks: ["I33", "I38", "B54"],
  focus: transactionFocus(["kill", "clean restart"], { segmentBytes: 300 }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-replay.ts",
      fragment: "open: isCleaned ? new Map() : open,",
      replacement: "open: new Map(),",
    },
  ],
} satisfies Mutant;
