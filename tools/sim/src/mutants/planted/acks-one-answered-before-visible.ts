import type { Mutant } from "../mutant.ts";

export default {
  name: "acks-one-answered-before-visible",
  what: "The only replica acknowledges acks=1 before the record is below the high watermark.",
  breaks: ["I50"],
  edits: [
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "this.#state.replicationFactor === 1;",
      replacement: "false;",
    },
  ],
} satisfies Mutant;
