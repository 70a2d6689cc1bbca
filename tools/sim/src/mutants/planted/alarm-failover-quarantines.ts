import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-failover-quarantines",
  what: "A follower quarantines every tail that it truncates, even after a clean failover.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/replication/src/divergence.ts",
      fragment: "if (from < log.committedEnd)",
      replacement: "if (true)",
    },
  ],
} satisfies Mutant;
