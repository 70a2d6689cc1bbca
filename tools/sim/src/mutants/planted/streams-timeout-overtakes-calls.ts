import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-timeout-overtakes-calls",
  what: "A timeout fires while its answer is in a mapAsync call.",
  breaks: ["I154"],
  focus: appFocus({ hasOnlyTimeouts: true }),
  edits: [
    {
      file: "packages/streams/src/task/task.ts",
      fragment: "offset >= required(ends, topic)",
      replacement: "true",
    },
  ],
} satisfies Mutant;
