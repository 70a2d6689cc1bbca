import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-reads-stale-cache",
  what: "The cleaner reads removed records from the tail cache and writes them again.",
  focus: {
    shape: {
      cleanerBackoffMs: 20,
      tombstoneMs: 100,
      thinkMs: 20,
      storage: { tailBytesMax: 4 << 20 },
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["I44", "I20"],
  edits: [
    {
      file: "packages/storage/src/log/log-compactor.ts",
      fragment: "this.#shared.tail.drop(contents.tail, endOffset);",
      replacement: "",
    },
  ],
} satisfies Mutant;
