import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-unstable-offsets-served",
  what: "A fetch of stable offsets ignores a transaction whose marker is still on its way.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: false,
      copier: "kafka",
    },
    faults: ["slow links"],
    intervalMs: 500,
  },
  breaks: ["I36"],
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/offsets.ts",
      fragment: "if (!image.pending.byGroup.has(groupId)) return fetchOffsets",
      replacement: "if (true) return fetchOffsets",
    },
  ],
} satisfies Mutant;
