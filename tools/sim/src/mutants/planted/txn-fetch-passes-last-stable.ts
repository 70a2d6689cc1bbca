import type { Mutant } from "../mutant.ts";
import { transactionFocus } from "../small-focus.ts";

export default {
  name: "txn-fetch-passes-last-stable",
  what: "A consumer that reads committed is served up to the high watermark.",
  breaks: ["I33", "B50"],
  focus: transactionFocus(["reset"], { delayedCallFraction: 0.15 }),
  edits: [
    {
      file: "packages/broker/src/fetch/fetch-reader.ts",
      fragment: "const end = readableEnd(bounds, limit.isolation);",
      replacement: "const end = bounds.highWatermark;",
    },
  ],
} satisfies Mutant;
