import type { Mutant } from "../mutant.ts";
import { electionFocus } from "../election-focus.ts";

export default {
  name: "election-does-not-wait",
  what: "The first eligible replica that reports its log is elected at once.",
  focus: electionFocus("logs rolled back"),
  breaks: ["I16", "I72"],
  edits: [
    {
      file: "packages/controller/src/log-elections.ts",
      fragment: ">= this.#options.waitMs ?",
      replacement: ">= 0 ?",
    },
  ],
} satisfies Mutant;
