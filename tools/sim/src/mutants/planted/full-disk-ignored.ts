import type { Mutant } from "../mutant.ts";

export default {
  name: "full-disk-ignored",
  what: "A log directory continues with the next write after one failed for lack of space.",
  focus: {
    shape: { controllers: 1, combined: false, producers: 3, thinkMs: 20 },
    faults: ["disk full"],
    intervalMs: 300,
  },
  breaks: ["I26", "I13"],
  edits: [
    {
      file: "packages/storage/src/journal/group-commit.ts",
      fragment: "const isFirst = this.#outage === null;",
      replacement: "if (isExhaustion(error)) return;\n    const isFirst = this.#outage === null;",
    },
  ],
} satisfies Mutant;
