import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-retention-stays-paused",
  what: "Retention never trusts its clock, so it deletes nothing by age.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/broker/src/maintenance/retention-manager.ts",
      fragment: "clock.retentionTimeMs - surplusMs - delayMs",
      replacement: "0",
    },
  ],
} satisfies Mutant;
