import type { Mutant } from "../mutant.ts";

export default {
  name: "salvaged-log-is-trusted",
  what: "A log from which a salvage has dropped records rejoins the ISR with its holes.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      thinkMs: 60,
      partitions: 1,
      segmentBytes: 300,
    },
    faults: ["silent rot", "kill"],
    intervalMs: 300,
  },
  breaks: ["I20"],
  edits: [
    {
      file: "packages/storage/src/repair/salvage-log.ts",
      fragment: "lostRanges: [...this.#lostRanges]",
      replacement: "lostRanges: []",
    },
  ],
} satisfies Mutant;
