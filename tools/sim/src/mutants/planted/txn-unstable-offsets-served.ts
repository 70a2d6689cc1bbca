import type { Mutant } from "../mutant.ts";
import { rareCheckpoints, transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-unstable-offsets-served",
  what: "A fetch of stable offsets ignores a transaction whose marker is still on its way.",
  breaks: ["I36"],
  focus: transactionFocus(["reset"], {
    segmentBytes: 1 << 20,
    storage: rareCheckpoints,
    brokers: 3,
    replicationFactor: 1,
    transactionalWriters: 1,
    copier: "kafka",
    delayedCallFraction: 0.15,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/coordinators/src/groups/offsets/offsets.ts",
      fragment: "if (!image.pending.byGroup.has(groupId)) return fetchOffsets",
      replacement: "if (true) return fetchOffsets",
    },
  ],
} satisfies Mutant;
