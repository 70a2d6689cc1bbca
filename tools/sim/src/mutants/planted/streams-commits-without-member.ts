import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-commits-without-member",
  what: "Offsets are committed without the member, so a task that was lost can still commit.",
  // An instance must be isolated before its offsets reach the coordinator, and must still commit
  // them after another instance has taken over. The resets keep isolations rare enough for that
  // other instance to be reachable.
  focus: {
    ...streamsFocus,
    shape: {
      ...streamsFocus.shape,
      brokers: 1,
      instanceFaults: ["isolate", "reset", "reset"],
      syncMs: { min: 0.1, max: 0.5, spike: 20, spikeProbability: 0 },
      network: { latencyMs: { min: 0.05, max: 0.3 }, abortMs: { min: 200, max: 500 } },
    },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I67"],
  edits: [
    {
      file: "packages/streams/src/runtime/transactions.ts",
      fragment: "tx.sendOffsets(consumer, offsets)",
      replacement: "tx.sendOffsets(this.#context.app, offsets)",
    },
  ],
} satisfies Mutant;
