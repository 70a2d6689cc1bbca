import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-brief-stall-degrades",
  what: "One slow sync is enough to degrade a broker.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/base/src/progress.ts",
      fragment: "2_000 / livenessCheckMs",
      replacement: "1",
    },
    {
      file: "packages/controller/src/sessions/slow-brokers.ts",
      fragment: "delaysCommits || peakMs >= progressWindowMs",
      replacement: "true",
    },
  ],
} satisfies Mutant;
