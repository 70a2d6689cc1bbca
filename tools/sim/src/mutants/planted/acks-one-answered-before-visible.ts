import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-one-answered-before-visible",
  what: "The only replica completes acks=0 before the record is below the high watermark.",
  breaks: ["I50"],
  focus: logFocus(["reset"], { kafkaRounds: 10, brokers: 1 }),
  edits: [
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: " || this.#state.replicationFactor === 1",
      replacement: "",
    },
  ],
} satisfies Mutant;
