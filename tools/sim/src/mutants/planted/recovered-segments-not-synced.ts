import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "recovered-segments-not-synced",
  what: "The first checkpoint after a recovery does not sync the segments that recovery wrote.",
  breaks: ["I13", "I16"],
  focus: logFocus(["power loss", "kill"], {
    ...fastMachines,
    brokers: 1,
    partitions: 5,
    segmentBytes: 300,
    thinkMs: 20,
    storage: { journalFileCount: 2, journalFileBytes: 4 << 10 },
  }),
  edits: [
    {
      file: "packages/storage/src/log/log-segments.ts",
      fragment: "found.isDirty = known?.sizeBytes !== segment.sizeBytes;",
      replacement: "",
    },
  ],
} satisfies Mutant;
