import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "preferred-leader-out-of-sync",
  what: "The preferred replica is elected although it is not in the ISR.",
  breaks: ["I16"],
  focus: logFocus(["leader flapping", "leader kills"]),
  edits: [
    {
      file: "packages/metadata/src/admin/elect-leaders.ts",
      fragment: "if (isr.includes(preferred) && mayLead) return { leader: preferred, isr };",
      replacement:
        "if (mayLead) {\n    " +
        "return { leader: preferred, isr: [...new Set([...isr, preferred])] };\n  " +
        "}",
    },
  ],
} satisfies Mutant;
