import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producers-expire-by-timestamp",
  what: "The idle time of a producer is measured from the timestamp of its last record.",
  breaks: ["I27", "I30"],
  focus: logFocus(["reset"], { expiresProducers: true }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "baseOffset), this.#context.clock.monotonicMs()",
      replacement:
        "baseOffset), this.#context.clock.monotonicMs() - " +
        "this.#context.clock.wallMs() + batch.header.maxTimestamp",
    },
  ],
} satisfies Mutant;
