import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-index-checksum-ignored",
  what: "A transaction index file is used although its checksum does not match.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 1,
      thinkMs: 20,
      transactionalWriters: 2,
      segmentBytes: 300,
    },
    faults: ["corrupt transaction indexes"],
    intervalMs: 1_000,
  },
  breaks: ["I31", "I38"],
  edits: [
    {
      file: "packages/storage/src/log/aborted-file.ts",
      fragment: ".uint32() !== crc32c(body)",
      replacement: ".uint32() < 0",
    },
  ],
} satisfies Mutant;
