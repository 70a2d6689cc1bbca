import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "sdk-resets-sequence-after-failure",
  what:
    "After the SDK gives up on a batch, it resends the others in flight with new sequence " +
    "numbers.",
  breaks: ["I27"],
  focus: featureFocus(["disk stall"], { combined: true, sdks: 1, thinkMs: 80 }),
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "if (!isDue(next) && !(isLost && next.isInDoubt)) break;",
      replacement: "if (!isDue(next)) break;",
    },
  ],
} satisfies Mutant;
