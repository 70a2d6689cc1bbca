import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-reconnect-escapes-quota",
  what: "A new connection does not wait for the debt of its user.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I56"],
  edits: [
    {
      file: "packages/kafka-listener/src/connections/request-gate.ts",
      fragment: "this.#broker.throttleIfInDebt(caller, this.throttle);",
      replacement: "",
    },
  ],
} satisfies Mutant;
