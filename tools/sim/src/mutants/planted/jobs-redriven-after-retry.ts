import { jobsFocus } from "../jobs-focus.ts";
import type { Mutant } from "../mutant.ts";

export default {
  name: "jobs-redriven-after-retry",
  what: "A dead job can be retried or removed although a running redrive has decided to send it.",
  focus: jobsFocus,
  breaks: ["I131"],
  edits: [
    {
      file: "packages/queues/src/jobs/change-job.ts",
      fragment: "await checkNoRedrive(scope, letter)",
      replacement: "null",
    },
  ],
} satisfies Mutant;
