import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-second-id",
  what: "A schema gets a new id in each subject.",
  focus: registryFocus,
  breaks: ["I61"],
  edits: [
    {
      file: "packages/coordinators/src/schemas/register.ts",
      fragment: "if (same !== undefined && resolvesTo(image, same.id, schema)) {",
      replacement: "if (false) {",
    },
  ],
} satisfies Mutant;
