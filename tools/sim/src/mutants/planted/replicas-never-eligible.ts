import type { Mutant } from "../mutant.ts";
import { electionFocus } from "../election-focus.ts";

export default {
  name: "replicas-never-eligible",
  what: "A replica that leaves an ISR below the minimum does not become eligible.",
  focus: electionFocus("lost disk"),
  breaks: ["L3"],
  edits: [
    {
      file: "packages/metadata/src/plan/partition-updates.ts",
      fragment: "return Math.min(configured, originalReplicas(state).length);",
      replacement: "return Math.min(configured, 1);",
    },
  ],
} satisfies Mutant;
