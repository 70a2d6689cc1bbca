import type { Mutant } from "../mutant.ts";

export default {
  name: "group-live-offsets-expire",
  what: "Offsets expire while their group has members.",
  breaks: ["I41", "B58"],
  edits: [
    {
      file: "packages/coordinators/src/offsets/expire-offsets.ts",
      fragment: "draft.hasMembers || roster.round",
      replacement: "roster.round",
    },
  ],
} satisfies Mutant;
