import type { Mutant } from "../mutant.ts";

export default {
  name: "log-append-time-ignored",
  what: "Where records have the time of their append, they keep that of their producer.",
  breaks: ["I24"],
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
