import { jobsFocus } from "../jobs-focus.ts";
import type { Mutant } from "../mutant.ts";
import { fastMachines } from "../small-focus.ts";

export default {
  name: "jobs-copy-for-all-groups",
  what: "The copy that a retry appends does not name its queue, so other groups get the job twice.",
  breaks: ["I131"],
  focus: {
    ...jobsFocus,
    shape: { ...jobsFocus.shape, ...fastMachines, brokers: 1 },
    faults: ["reset"],
  },
  edits: [
    {
      file: "packages/queues/src/jobs/change-job.ts",
      fragment: "hasOriginal && job.offset !== null",
      replacement: "false",
    },
  ],
} satisfies Mutant;
