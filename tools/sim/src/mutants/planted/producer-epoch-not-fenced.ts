import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producer-epoch-not-fenced",
  what: "A late batch of an old producer epoch is stored after those of the new epoch.",
  breaks: ["I27", "I29"],
  focus: logFocus(["kill", "reset"], { brokers: 1, idempotent: 2, erratic: true }),
  edits: [
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "return fencedProducer(batch, entry);",
      replacement: "return append;",
    },
  ],
} satisfies Mutant;
