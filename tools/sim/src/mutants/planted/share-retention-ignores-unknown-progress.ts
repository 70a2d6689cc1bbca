import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-retention-ignores-unknown-progress",
  what: "Retention does not wait for a queue whose coordinator is unavailable.",
  focus: {
    ...shareFocus,
    shape: { ...shareFocus.shape, retention: { retentionMs: 1_000, retentionBytes: -1 } },
  },
  breaks: ["I112"],
  edits: [
    {
      file: "packages/queues/src/job-retention.ts",
      fragment: "if (starts === null) return null;",
      replacement: "if (starts === null) return Infinity;",
    },
  ],
} satisfies Mutant;
