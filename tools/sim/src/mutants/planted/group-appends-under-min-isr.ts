import type { Mutant } from "../mutant.ts";

export default {
  name: "group-appends-under-min-isr",
  what: "A coordinator appends while the ISR is smaller than min.insync.replicas.",
  breaks: ["B36"],
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "checkAppendable(-1)",
      replacement: "checkAppendable(1)",
    },
  ],
} satisfies Mutant;
