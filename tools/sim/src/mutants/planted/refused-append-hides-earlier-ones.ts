import type { Mutant } from "../mutant.ts";

export default {
  name: "refused-append-hides-earlier-ones",
  what: "After a refused append, a read no longer waits for the earlier appends in flight.",
  // An append stays in flight while the ISR is too small, and the next one is refused. A repeated
  // registration then writes nothing, but its reply depends on the first append.
  focus: {
    shape: {
      controllers: 1,
      combined: false,
      spareControllers: 0,
      registryWriters: 3,
      hasForeignRegistry: false,
      replicationFactor: 2,
      minInsync: 2,
      partitions: 1,
      producers: 1,
      readers: 1,
      thinkMs: 300,
      controller: { disconnectGraceMs: 10 },
    },
    faults: ["kill", "clean restart"],
    intervalMs: 300,
  },
  breaks: ["I62"],
  edits: [
    {
      file: "packages/base/src/pipeline/command-pipeline.ts",
      fragment: "if (this.#inFlight.has(item)) this.#lastAppend = end;",
      replacement: "this.#lastAppend = this.#inFlight.has(item) ? end : null;",
    },
  ],
} satisfies Mutant;
