import type { Mutant } from "../mutant.ts";

export default {
  name: "produce-trusts-batch-header",
  what: "Records are not looked at: a batch holds what its header says.",
  breaks: ["I24"],
  edits: [
    {
      file: "packages/records/src/inspect.ts",
      fragment: "checkRecords(recordBytes, batch.header, rules)",
      replacement: "{ maxTimestamp: batch.header.maxTimestamp }",
    },
  ],
} satisfies Mutant;
