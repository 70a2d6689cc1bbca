import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "log-append-time-ignored",
  what: "With LogAppendTime, records keep the timestamp of their producer.",
  breaks: ["I24"],
  focus: logFocus(["reset"], { timestampType: "LogAppendTime" }),
  edits: [
    {
      file: "packages/broker/src/produce/record-validator.ts",
      fragment: "for (const { position } of batches) {\n      stampAppendTime(",
      replacement:
        "for (const { position, header } of batches) {\n" +
        "      appendTimeMs = header.maxTimestamp;\n      stampAppendTime(",
    },
  ],
} satisfies Mutant;
