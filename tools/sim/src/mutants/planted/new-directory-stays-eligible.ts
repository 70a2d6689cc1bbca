import type { Mutant } from "../mutant.ts";
import { electionFocus } from "../election-focus.ts";

export default {
  name: "new-directory-stays-eligible",
  what: "A broker that returns with an empty disk stays eligible to lead.",
  focus: electionFocus("lost disk"),
  breaks: ["I16", "I72"],
  edits: [
    {
      file: "packages/metadata/src/plan/brokers.ts",
      fragment: 'return "lostDirectory";',
      replacement: 'return "crash";',
    },
  ],
} satisfies Mutant;
