import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "successor-ignores-predecessors-commits",
  what: "A leader that cannot commit reports its own high watermark once a predecessor responds.",
  breaks: ["I15", "B38"],
  focus: logFocus(["disk full", "records fill disks", "clean restart"], { thinkMs: 10 }),
  edits: [
    {
      file: "packages/replication/src/succession.ts",
      fragment: "leader.highWatermark = Math.max(leader.highWatermark, offset);",
      replacement: "",
    },
  ],
} satisfies Mutant;
