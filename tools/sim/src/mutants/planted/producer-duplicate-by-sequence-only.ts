import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producer-duplicate-by-sequence-only",
  what: "Different records with a known sequence number are acknowledged as a duplicate.",
  breaks: ["I27"],
  focus: logFocus(["kill", "reset"], { brokers: 1, idempotent: 2, erratic: true }),
  edits: [
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "return batch.codec === known.codec && batch.recordsCrc !== known.recordsCrc;",
      replacement: "return batch === undefined && known === undefined;",
    },
  ],
} satisfies Mutant;
