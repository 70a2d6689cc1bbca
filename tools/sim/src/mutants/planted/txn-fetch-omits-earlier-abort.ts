import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-fetch-omits-earlier-abort",
  what: "A fetch does not list an aborted transaction that began before its first offset.",
  breaks: ["I31"],
  edits: [
    {
      file: "packages/replication/src/aborted-index.ts",
      fragment: "if (firstOffset >= to) continue;",
      replacement: "if (firstOffset >= to || firstOffset < from) continue;",
    },
  ],
} satisfies Mutant;
