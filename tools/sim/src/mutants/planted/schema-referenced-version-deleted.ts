import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-referenced-version-deleted",
  what: "A version can be deleted while another schema references it.",
  focus: registryFocus,
  breaks: ["I64"],
  edits: [
    {
      file: "packages/coordinators/src/schemas/delete.ts",
      fragment: " ?? checkUnreferenced(image, [stored], permanent)",
      replacement: "",
    },
  ],
} satisfies Mutant;
