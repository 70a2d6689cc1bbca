import type { Mutant } from "../mutant.ts";

export default {
  name: "broker-trusts-its-clock",
  what: "A broker uses its own wall clock although the other nodes disagree with it.",
  focus: {
    shape: { combined: true, controllers: 3, transactionalWriters: 1 },
    faults: ["wrong clock"],
    intervalMs: 700,
  },
  breaks: ["I81"],
  edits: [
    {
      file: "packages/broker/src/controller/cluster-clock.ts",
      fragment: "Math.abs(errorMs) > clockErrorMsMax ? errorMs : 0",
      replacement: "0",
    },
  ],
} satisfies Mutant;
