import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "high-watermark-from-isr",
  what:
    "The high watermark does not wait for a follower whose ISR addition may already be " +
    "committed.",
  breaks: ["I17", "B34"],
  focus: logFocus(["leader isolation", "leader kills"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "follower.inMaximalIsr || follower.isAwaited",
      replacement: "follower.inIsr || follower.isAwaited",
    },
  ],
} satisfies Mutant;
