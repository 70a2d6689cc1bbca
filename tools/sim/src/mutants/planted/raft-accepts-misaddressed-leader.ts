import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-accepts-misaddressed-leader",
  what: "A controller accepts a leader's messages that lack its directory id.",
  breaks: ["I4", "B12"],
  focus: quorumFocus(["forged controller"]),
  edits: [
    {
      file: "packages/raft/src/envelope.ts",
      fragment: 'case "observe":',
      replacement: 'case "observe": case "append": case "snapshotChunk": case "timeoutNow":',
    },
  ],
} satisfies Mutant;
