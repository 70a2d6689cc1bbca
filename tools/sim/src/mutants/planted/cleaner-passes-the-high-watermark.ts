import type { Mutant } from "../mutant.ts";

export default {
  name: "cleaner-passes-the-high-watermark",
  what: "The cleaner treats an uncommitted record as the last one of its key.",
  breaks: ["I44"],
  edits: [
    {
      file: "packages/storage/src/log/log-compactor.ts",
      fragment: "end: Math.min(highWatermark, durableEnd)",
      replacement: "end: this.#contents.writtenEnd",
    },
  ],
} satisfies Mutant;
