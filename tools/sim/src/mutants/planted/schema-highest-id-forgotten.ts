import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-highest-id-forgotten",
  what: "No record keeps the highest id, so a permanent deletion and compaction free it.",
  focus: registryFocus,
  breaks: ["I60"],
  edits: [
    {
      file: "packages/coordinators/src/schemas/register.ts",
      fragment:
        'if (identity.id > image.maxId) records.push({ kind: "maxId", value: identity.id });',
      replacement: "",
    },
  ],
} satisfies Mutant;
