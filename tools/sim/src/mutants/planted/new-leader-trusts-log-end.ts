import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "new-leader-trusts-log-end",
  what: "A new leader treats its whole log as committed.",
  breaks: ["I17", "I24"],
  focus: logFocus(["leader isolation", "leader kills"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/replica.ts",
      fragment: "becomeLeader(assignment, { ...context, highWatermark });",
      replacement: "becomeLeader(assignment, { ...context, highWatermark: log.logEnd });",
    },
  ],
} satisfies Mutant;
