import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "share-aborted-records-delivered",
  what: "A share group with read_committed gets the records of aborted transactions.",
  breaks: ["I89"],
  focus: featureFocus(["reset"], { shareMembers: 3, usesQueueWorkers: false }),
  edits: [
    {
      file: "packages/queues/src/share/chunk-reader.ts",
      fragment: "abortedUntil.set(producerId, next.markerOffset);",
      replacement: "",
    },
  ],
} satisfies Mutant;
