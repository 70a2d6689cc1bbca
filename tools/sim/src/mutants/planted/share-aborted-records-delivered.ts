import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-aborted-records-delivered",
  what: "A share group with read_committed gets the records of aborted transactions.",
  focus: shareFocus,
  breaks: ["I89"],
  edits: [
    {
      file: "packages/queues/src/share/chunk-reader.ts",
      fragment: "abortedUntil.set(producerId, next.markerOffset);",
      replacement: "",
    },
  ],
} satisfies Mutant;
