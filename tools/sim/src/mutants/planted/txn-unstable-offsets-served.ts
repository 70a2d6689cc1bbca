import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-unstable-offsets-served",
  what: "A fetch of stable offsets ignores a transaction whose marker is still on its way.",
  breaks: ["I36"],
  edits: [
    {
      file: "packages/coordinators/src/offsets/offsets.ts",
      fragment: "if (!image.pending.byGroup.has(groupId)) return fetchOffsets",
      replacement: "if (true) return fetchOffsets",
    },
  ],
} satisfies Mutant;
