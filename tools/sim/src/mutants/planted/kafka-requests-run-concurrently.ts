import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "kafka-requests-run-concurrently",
  what: "A request starts while earlier requests of its connection are still running.",
  breaks: ["I49"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/kafka-listener/src/connections/connection.ts",
      fragment: "this.#runningCount > 0) return",
      replacement: "this.#exclusive !== null) return",
    },
  ],
} satisfies Mutant;
