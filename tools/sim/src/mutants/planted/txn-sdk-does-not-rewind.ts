import type { Mutant } from "../mutant.ts";
import { rareCheckpoints, transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-sdk-does-not-rewind",
  what: "An exactly-once run continues after an abort, and skips the records of that transaction.",
  breaks: ["I36"],
  focus: transactionFocus(["pause"], {
    segmentBytes: 1 << 20,
    storage: rareCheckpoints,
    transactionalWriters: 1,
    copier: "sdk",
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/client/src/run/exactly-once.ts",
      fragment: "iteration.moveTo(ownership.assigned, Math.max(committedOffset, firstOffset));",
      replacement: "",
    },
  ],
} satisfies Mutant;
