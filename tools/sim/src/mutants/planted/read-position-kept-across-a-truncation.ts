import type { Mutant } from "../mutant.ts";

export default {
  name: "read-position-kept-across-a-truncation",
  what: "An indexed file position is still used after the log was truncated.",
  focus: {
    shape: {
      straggles: true,
      thinkMs: 20,
      partitions: 1,
      minInsync: 1,
      storage: { tailBytesMax: 500 },
    },
    faults: ["leader isolation"],
    intervalMs: 300,
  },
  breaks: ["I13", "I45"],
  edits: [
    {
      file: "packages/storage/src/log/segment-index.ts",
      fragment: "...partsUpTo(this.#parts, end.position)",
      replacement: "...this.#parts",
    },
  ],
} satisfies Mutant;
