import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-processor-runs-ahead",
  what: "A processor with timers receives a record that is ahead of its watermark.",
  breaks: ["I82"],
  focus: appFocus(),
  edits: [
    {
      file: "packages/streams/src/operators/process.ts",
      fragment: "waiting.add(message);",
      replacement: "onRecord(message);",
    },
  ],
} satisfies Mutant;
