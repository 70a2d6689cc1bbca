import type { Mutant } from "../mutant.ts";

export default {
  name: "move-completes-before-copy",
  what: "A move completes although its new replica is not in sync yet.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I58"],
  edits: [
    {
      file: "packages/metadata/src/plan/moves.ts",
      fragment: "if (!required.every((id) => inSync.includes(id))) return null;",
      replacement: "",
    },
  ],
} satisfies Mutant;
