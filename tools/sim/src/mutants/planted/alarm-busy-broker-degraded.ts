import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-busy-broker-degraded",
  what: "The delay of a busy event loop counts as that of a disk or a link.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "return latencyMs < slowFactor * stallMs;",
      replacement: "return false;",
    },
  ],
} satisfies Mutant;
