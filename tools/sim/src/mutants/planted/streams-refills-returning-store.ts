import type { Mutant } from "../mutant.ts";
import { deploymentsFocus } from "../streams-focus.ts";

export default {
  name: "streams-refills-returning-store",
  what: "A version forgets the positions of the stores that it lacks, so they are filled twice.",
  focus: deploymentsFocus,
  breaks: ["I139"],
  edits: [
    {
      file: "packages/streams/src/task/replay/positions.ts",
      fragment: "entries.set(id, { ...entry, position: committed });",
      replacement:
        "if (this.parts.some((part) => part.id === id))\n" +
        "entries.set(id, { ...entry, position: committed });",
    },
  ],
} satisfies Mutant;
