import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "stale-leader-acknowledges",
  what: "A leader does not wait for disconnected followers, so a deposed one commits alone.",
  breaks: ["I22", "I17"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "follower.inMaximalIsr || follower.isAwaited",
      replacement: "follower.inMaximalIsr && (follower.attached || follower.durableEnd < 0)",
    },
  ],
} satisfies Mutant;
