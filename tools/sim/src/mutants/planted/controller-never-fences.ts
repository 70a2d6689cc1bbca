import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "controller-never-fences",
  what: "A broker keeps its leaderships after its session has expired.",
  breaks: ["L1", "L4"],
  focus: logFocus(["reset"], { ...fastMachines, partitions: 3, thinkMs: 300 }),
  edits: [
    {
      file: "packages/controller/src/sessions/broker-sessions.ts",
      fragment: "reason?: FencingReason): void {",
      replacement: "reason?: FencingReason): void {\n    if (brokerId >= 0) return;",
    },
  ],
} satisfies Mutant;
