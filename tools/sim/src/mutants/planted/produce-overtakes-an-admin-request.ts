import type { Mutant } from "../mutant.ts";

export default {
  name: "produce-overtakes-an-admin-request",
  what: "A Produce request starts before the CreateTopics that was sent ahead of it has finished.",
  breaks: ["I49"],
  edits: [
    {
      file: "packages/kafka-listener/src/connections/connection.ts",
      fragment: "isProduce ? this.#exclusive !== null",
      replacement: "isProduce ? this.#exclusive !== null && this.#isProducing",
    },
  ],
} satisfies Mutant;
