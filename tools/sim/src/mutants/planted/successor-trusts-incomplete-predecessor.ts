import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "successor-trusts-incomplete-predecessor",
  what: "A leader adopts the high watermark of a predecessor that had not learned it yet.",
  breaks: ["I15", "B38"],
  focus: logFocus(["disk full", "records fill disks", "clean restart"], { thinkMs: 10 }),
  edits: [
    {
      file: "packages/broker/src/maintenance/predecessors.ts",
      fragment: "if (!outcome.isComplete) continue;",
      replacement: "",
    },
  ],
} satisfies Mutant;
