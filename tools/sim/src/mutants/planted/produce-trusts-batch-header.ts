import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "produce-trusts-batch-header",
  what: "The broker trusts a batch's header and does not validate its records.",
  breaks: ["I24"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/records/src/inspect.ts",
      fragment: "checkRecords(recordBytes, batch.header, rules)",
      replacement: "{ maxTimestamp: batch.header.maxTimestamp }",
    },
  ],
} satisfies Mutant;
