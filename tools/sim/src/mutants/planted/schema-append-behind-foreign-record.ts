import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-append-behind-foreign-record",
  what: "The registry appends behind a record of another registry that it has not replayed.",
  focus: {
    ...registryFocus,
    shape: {
      ...registryFocus.shape,
      hasForeignRegistry: true,
      syncMs: { min: 2, max: 40, spike: 100, spikeProbability: 0.1 },
    },
  },
  breaks: ["I65"],
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "this.#leader.logEnd > Math.max(this.#replayedEnd, this.#appendedEnd)",
      replacement: "false",
    },
  ],
} satisfies Mutant;
