import { jobsFocus } from "../jobs-focus.ts";
import type { Mutant } from "../mutant.ts";
import { fastMachines } from "../small-focus.ts";

export default {
  name: "jobs-redriven-after-retry",
  what: "A dead job can be retried or removed although a running redrive has decided to send it.",
  breaks: ["I131"],
  focus: {
    ...jobsFocus,
    shape: { ...jobsFocus.shape, ...fastMachines, brokers: 1 },
    faults: ["reset"],
  },
  edits: [
    {
      file: "packages/queues/src/jobs/change-job.ts",
      fragment: "await checkNoRedrive(scope, letter)",
      replacement: "null",
    },
  ],
} satisfies Mutant;
