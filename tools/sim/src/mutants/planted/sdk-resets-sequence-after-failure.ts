import type { Mutant } from "../mutant.ts";

export default {
  name: "sdk-resets-sequence-after-failure",
  what:
    "After the SDK gives up on a batch, it resends the others in flight with new sequence " +
    "numbers.",
  focus: {
    shape: { sdks: 1, thinkMs: 20, controllers: 1, combined: false, minInsync: 3 },
    faults: ["pause", "disk stall", "kill"],
    intervalMs: 300,
  },
  breaks: ["I27"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "if (!isDue(next) && !(isLost && next.isInDoubt)) break;",
      replacement: "if (!isDue(next)) break;",
    },
  ],
} satisfies Mutant;
