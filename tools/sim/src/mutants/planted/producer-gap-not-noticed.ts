import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producer-gap-not-noticed",
  what: "A batch is stored although its predecessor in the sequence is missing.",
  breaks: ["I27", "B46"],
  focus: logFocus(["kill", "reset"], { brokers: 1, idempotent: 2, erratic: true }),
  edits: [
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "return batch.baseSequence === expected ? append : outOfOrder(batch, expected);",
      replacement: "return append;",
    },
  ],
} satisfies Mutant;
