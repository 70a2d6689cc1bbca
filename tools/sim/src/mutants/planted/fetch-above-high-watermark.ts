import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "fetch-above-high-watermark",
  what: "Consumers can read beyond the high watermark.",
  breaks: ["I24"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/broker/src/fetch/fetch-reader.ts",
      fragment: "{ highWatermark, lastStable, logStart }: ReadableReplica",
      replacement: "{ logEnd: highWatermark, lastStable, logStart }: ReadableReplica",
    },
  ],
} satisfies Mutant;
