import { jobsFocus } from "../jobs-focus.ts";
import type { Mutant } from "../mutant.ts";

export default {
  name: "jobs-retried-twice",
  what: "Two concurrent retries of one dead job both take effect.",
  focus: jobsFocus,
  breaks: ["I131"],
  edits: [
    {
      file: "packages/queues/src/jobs/partition-jobs.ts",
      fragment: "this.#changes.set(key, running);",
      replacement: "",
    },
  ],
} satisfies Mutant;
