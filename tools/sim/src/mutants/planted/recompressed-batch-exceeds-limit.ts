import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "recompressed-batch-exceeds-limit",
  what: "A recompressed batch may exceed max.message.bytes.",
  breaks: ["I24"],
  focus: logFocus(["reset"], {
    ...fastMachines,
    brokers: 1,
    compression: "lz4",
    messageBytesMax: 150,
    recordsPerBatchMax: 10,
    thinkMs: 20,
  }),
  edits: [
    {
      file: "packages/records/src/recompression.ts",
      fragment: "sizeBytes <= batchBytesMax",
      replacement: "sizeBytes !== batchBytesMax",
    },
  ],
} satisfies Mutant;
