import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-successor-commits",
  what: "InitProducerId commits the open transaction of the previous producer.",
  breaks: ["I31", "I35"],
  edits: [
    {
      file: "packages/coordinators/src/transactions/init-producer.ts",
      fragment: '{ result: "abort", bump }',
      replacement: '{ result: "commit", bump }',
    },
  ],
} satisfies Mutant;
