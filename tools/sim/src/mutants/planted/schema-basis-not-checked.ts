import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-basis-not-checked",
  what: "A registration is accepted although its subject changed while it was being checked.",
  focus: registryFocus,
  breaks: ["I63"],
  edits: [
    {
      file: "packages/coordinators/src/schemas/register.ts",
      fragment: "if (basisOf(image, command) !== command.basis) return basisChanged;",
      replacement: "",
    },
  ],
} satisfies Mutant;
