import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-tombstones-stay-paused",
  what: "The cleaner never trusts its clock, so it keeps every tombstone.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/broker/src/maintenance/log-cleaner.ts",
      fragment: "clock.isSuspect ? 0 :",
      replacement: "true ? 0 :",
    },
  ],
} satisfies Mutant;
