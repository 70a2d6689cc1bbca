import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "produce-overtakes-an-admin-request",
  what: "A Produce request starts before the CreateTopics that was sent ahead of it has finished.",
  breaks: ["I49"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/kafka-listener/src/connections/connection.ts",
      fragment: "isProduce ? this.#exclusive !== null",
      replacement: "isProduce ? this.#exclusive !== null && this.#isProducing",
    },
  ],
} satisfies Mutant;
