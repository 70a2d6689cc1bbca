import type { Mutant } from "../mutant.ts";

export default {
  name: "latest-offset-uncommitted",
  what: "ListOffsets returns the log end instead of the high watermark.",
  breaks: ["I15", "I24"],
  edits: [
    {
      file: "packages/broker/src/fetch/list-offsets.ts",
      fragment: "return { offset: end, timestampMs: -1 };",
      replacement: "return { offset: leader.logEnd, timestampMs: -1 };",
    },
  ],
} satisfies Mutant;
