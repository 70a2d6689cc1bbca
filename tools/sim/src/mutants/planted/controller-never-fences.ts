import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-never-fences",
  what: "A broker keeps its leaderships after its session has expired.",
  breaks: ["L1", "L4"],
  edits: [
    {
      file: "packages/controller/src/sessions/broker-sessions.ts",
      fragment: "reason?: FencingReason): void {",
      replacement: "reason?: FencingReason): void {\n    if (brokerId >= 0) return;",
    },
  ],
} satisfies Mutant;
