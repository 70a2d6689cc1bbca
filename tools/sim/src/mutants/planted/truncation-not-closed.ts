import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "truncation-not-closed",
  what:
    "The journal does not record the end of a truncation, so recovery also removes later " +
    "appends.",
  breaks: ["I13", "I16"],
  focus: logFocus(["leader isolation", "leader kills"], {
    ...fastMachines,
    thinkMs: 20,
    minInsync: 1,
    segmentBytes: 1 << 20,
    storage: rareCheckpoints,
  }),
  edits: [
    {
      file: "packages/storage/src/log/log-truncator.ts",
      fragment: "await commits.commit(contents.syncedEntry());",
      replacement: "await commits.commit(null);",
    },
  ],
} satisfies Mutant;
