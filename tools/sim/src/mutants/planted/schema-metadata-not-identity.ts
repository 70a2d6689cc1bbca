import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-metadata-not-identity",
  what: "Two schemas that differ only in their metadata get the same id.",
  focus: registryFocus,
  breaks: ["I60"],
  edits: [
    {
      file: "packages/coordinators/src/schemas/fingerprint.ts",
      fragment: "...(metadata ? [metadata] : [])",
      replacement: "",
    },
    {
      file: "packages/coordinators/src/schemas/fingerprint.ts",
      fragment: "isSameMetadata(a.metadata, b.metadata)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
