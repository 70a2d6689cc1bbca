import type { Mutant } from "../mutant.ts";
import { featureFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "refused-append-hides-earlier-ones",
  what: "After a refused append, a read no longer waits for the earlier appends in flight.",
  breaks: ["I62"],
  // An append stays in flight while the ISR is too small, and the next one is refused. A repeated
  // registration then writes nothing, but its reply depends on the first append.
  focus: featureFocus(["kill"], {
    controller: { disconnectGraceMs: 10 },
    brokers: 2,
    registryWriters: 3,
    hasForeignRegistry: false,
    syncMs: slowSyncs,
  }),
  edits: [
    {
      file: "packages/base/src/pipeline/command-pipeline.ts",
      fragment: "if (this.#inFlight.has(item)) this.#lastAppend = end;",
      replacement: "this.#lastAppend = this.#inFlight.has(item) ? end : null;",
    },
    // The coordinator would otherwise fail its appends in flight as soon as the ISR is too small.
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "onAppendsStopped(): void {",
      replacement: "onAppendsStopped(): void {\n    return;",
    },
  ],
} satisfies Mutant;
