import type { Mutant } from "../mutant.ts";
import { electionFocus } from "../election-focus.ts";

export default {
  name: "election-trusts-restarted-broker",
  what: "The last in-sync replica leads after a restart, without a comparison of logs.",
  focus: electionFocus("logs rolled back"),
  breaks: ["I16", "I72"],
  edits: [
    {
      file: "packages/metadata/src/plan/leadership.ts",
      fragment: "if (!isComplete || replicas.length === 1) return null;",
      replacement: "if (!isComplete || replicas.length >= 1) return null;",
    },
  ],
} satisfies Mutant;
