import type { Mutant } from "../mutant.ts";

export default {
  name: "producers-kept-across-a-truncation",
  what: "A replica keeps the producer state of batches that it has truncated.",
  focus: {
    shape: {
      idempotent: 2,
      thinkMs: 20,
      partitions: 1,
      minInsync: 1,
      controllers: 1,
      combined: false,
    },
    faults: ["leader isolation"],
    intervalMs: 300,
  },
  breaks: ["I28", "B45"],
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
