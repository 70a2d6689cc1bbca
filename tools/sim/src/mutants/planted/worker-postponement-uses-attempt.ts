import type { Mutant } from "../mutant.ts";

export default {
  name: "worker-postponement-uses-attempt",
  what: "A worker sends a postponement as a failure.",
  profile: "workers",
  breaks: ["I107"],
  edits: [
    {
      file: "packages/client/src/queue/failed-jobs.ts",
      fragment: "...outcomes.unstarted,",
      replacement: "type: acknowledgeTypes.release,",
    },
  ],
} satisfies Mutant;
