import type { Mutant } from "../mutant.ts";

export default {
  name: "group-takeover-ends-sessions",
  what: "A new coordinator expires the members' sessions immediately instead of restarting them.",
  focus: {
    shape: {
      groups: 1,
      controllers: 1,
      combined: false,
      partitions: 5,
      minInsync: 1,
      thinkMs: 300,
      controller: { disconnectGraceMs: 10 },
      syncMs: { min: 0.1, max: 0.5, spike: 20, spikeProbability: 0 },
    },
    faults: ["kill", "rolling restart"],
    intervalMs: 300,
  },
  breaks: ["I39"],
  edits: [
    {
      file: "packages/coordinators/src/groups/rebuild.ts",
      fragment: "const deadline = now + member.sessionTimeoutMs;",
      replacement: "const deadline = now;",
    },
  ],
} satisfies Mutant;
