import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producers-expire-only-on-leaders",
  what: "A follower never expires idle producers.",
  breaks: ["I30"],
  focus: logFocus(["reset"], { expiresProducers: true }),
  edits: [
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "if (table === null) return 0;",
      replacement: 'if (table === null || this.#owner.replica.role !== "leader") return 0;',
    },
  ],
} satisfies Mutant;
