import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "epoch-history-not-synced",
  what: "A checkpoint lacks the epochs that began in the active segment.",
  breaks: ["I21", "B32"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/log/log-contents.ts",
      fragment: "this.epochs.truncateTo(this.writtenEnd + 1)",
      replacement: "this.epochs.truncateTo(this.segments.active.baseOffset)",
    },
  ],
} satisfies Mutant;
