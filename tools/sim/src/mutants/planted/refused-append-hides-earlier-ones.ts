import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "refused-append-hides-earlier-ones",
  what: "After a refused append, a read no longer waits for the earlier appends in flight.",
  // An append stays in flight while the ISR is too small, and the next one is refused. A repeated
  // registration then writes nothing, but its reply depends on the first append.
  breaks: ["I62"],
  focus: logFocus(["kill", "pause"], { ...fastMachines, controller: { disconnectGraceMs: 10 }, brokers: 2, registryWriters: 3, hasForeignRegistry: false, thinkMs: 300 }),
  edits: [
    {
      file: "packages/base/src/pipeline/command-pipeline.ts",
      fragment: "if (this.#inFlight.has(item)) this.#lastAppend = end;",
      replacement: "this.#lastAppend = this.#inFlight.has(item) ? end : null;",
    },
  ],
} satisfies Mutant;
