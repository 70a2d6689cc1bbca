import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-quota-debt-forgotten",
  what: "A token bucket forgives its debt, so a client is never throttled.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I56"],
  edits: [
    {
      file: "packages/broker/src/quotas/token-bucket.ts",
      fragment: "debtMsMax = Number.POSITIVE_INFINITY",
      replacement: "debtMsMax = 0",
    },
  ],
} satisfies Mutant;
