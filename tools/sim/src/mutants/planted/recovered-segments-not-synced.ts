import type { Mutant } from "../mutant.ts";

export default {
  name: "recovered-segments-not-synced",
  what: "The first checkpoint after a recovery does not sync the segments that recovery wrote.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/log/log-segments.ts",
      fragment: "found.isDirty = known?.sizeBytes !== segment.sizeBytes;",
      replacement: "",
    },
  ],
} satisfies Mutant;
