import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "producers-kept-across-a-truncation",
  what: "A replica keeps the producer state of batches that it has truncated.",
  breaks: ["I28", "B45"],
  focus: {
    ...logFocus(["leader isolation"], {
      ...fastMachines,
      controller: { disconnectGraceMs: 10 },
      idempotent: 2,
      thinkMs: 20,
      minInsync: 1,
    }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/broker/src/replicas/producer-state-manager.ts",
      fragment: "this.unload();",
      replacement: "",
    },
    {
      file: "packages/replication/src/producer-state.ts",
      fragment: "assert(end > this.#end,",
      replacement: "assert(true,",
    },
  ],
} satisfies Mutant;
