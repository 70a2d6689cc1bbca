import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "latest-offset-uncommitted",
  what: "ListOffsets returns the log end instead of the high watermark.",
  breaks: ["I15", "I24"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/broker/src/fetch/list-offsets.ts",
      fragment: "offset: endOf(leader, requested),",
      replacement: "offset: leader.logEnd,",
    },
  ],
} satisfies Mutant;
