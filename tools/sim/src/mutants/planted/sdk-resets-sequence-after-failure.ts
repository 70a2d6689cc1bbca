import type { Mutant } from "../mutant.ts";

export default {
  name: "sdk-resets-sequence-after-failure",
  what: "After a batch that was given up, those sent with it begin the sequence anew.",
  breaks: ["I27"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "if (!isDue(next) && !(isLost && next.sentWith !== null)) break;",
      replacement: "if (!isDue(next)) break;",
    },
  ],
} satisfies Mutant;
