import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "deletion-acknowledged-too-early",
  what:
    "DeleteRecords is acknowledged before the followers have deleted, so the next leader serves " +
    "the records.",
  breaks: ["I43"],
  focus: logFocus(["leader isolation", "one-way cut"], {
    ...fastMachines,
    deleters: 1,
    minInsync: 1,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/replication/src/leader.ts",
      fragment: "isElectable(leader, follower) && follower.logStart < start",
      replacement: "follower.logStart < -1",
    },
  ],
} satisfies Mutant;
