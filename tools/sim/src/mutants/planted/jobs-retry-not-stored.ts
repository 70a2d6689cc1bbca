import { jobsFocus } from "../jobs-focus.ts";
import type { Mutant } from "../mutant.ts";

export default {
  name: "jobs-retry-not-stored",
  what: "A retried job leaves the stored dead list, but is ready only in the leader's memory.",
  focus: jobsFocus,
  breaks: ["I130"],
  edits: [
    {
      file: "packages/replication/src/share/window-jobs.ts",
      fragment: "...revived, ...this",
      replacement: "...this",
    },
  ],
} satisfies Mutant;
