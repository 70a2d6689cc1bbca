import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "truncates-to-high-watermark",
  what: "A diverged follower truncates to its own high watermark, which may be stale.",
  breaks: ["I16", "B26"],
  focus: logFocus(["leader isolation", "leader kills"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/follower.ts",
      fragment: "const to = truncationPoint(log, result);",
      replacement: "const to = Math.max(log.logStart, follower.highWatermark);",
    },
  ],
} satisfies Mutant;
