import type { Mutant } from "../mutant.ts";

export default {
  name: "producer-duplicate-by-sequence-only",
  what: "Other records at a known place of the sequence are answered as if they were stored.",
  breaks: ["I27"],
  edits: [
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "return batch.codec === known.codec && batch.recordsCrc !== known.recordsCrc;",
      replacement: "return batch === undefined && known === undefined;",
    },
  ],
} satisfies Mutant;
