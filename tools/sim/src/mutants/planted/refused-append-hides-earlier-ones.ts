import type { Mutant } from "../mutant.ts";

export default {
  name: "refused-append-hides-earlier-ones",
  what: "After a refused append, a read no longer waits for the earlier appends in flight.",
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      groups: 1,
      replicationFactor: 2,
      minInsync: 2,
      partitions: 1,
      producers: 1,
      readers: 1,
      thinkMs: 300,
      controller: { disconnectGraceMs: 10 },
    },
    faults: ["kill", "clean restart", "coordinator deposed"],
    intervalMs: 300,
  },
  breaks: ["I41"],
  edits: [
    {
      file: "packages/pipeline/src/command-pipeline.ts",
      fragment: "if (this.#inFlight.has(item)) this.#lastAppend = end;",
      replacement: "this.#lastAppend = this.#inFlight.has(item) ? end : null;",
    },
  ],
} satisfies Mutant;
