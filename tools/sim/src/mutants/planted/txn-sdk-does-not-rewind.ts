import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-sdk-does-not-rewind",
  what: "An exactly-once run continues after an abort, and skips the records of that transaction.",
  breaks: ["I36"],
  edits: [
    {
      file: "packages/client/src/run/exactly-once.ts",
      fragment: "iteration.moveTo(claim.assigned, Math.max(committedOffset, firstOffset));",
      replacement: "",
    },
  ],
} satisfies Mutant;
