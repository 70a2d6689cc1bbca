import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints, slowSyncs } from "../small-focus.ts";

export default {
  name: "log-start-reported-before-durable",
  what: "A new log start offset is visible before it is journaled, so a power loss undoes it.",
  breaks: ["I43"],
  focus: {
    ...logFocus(["power loss"], {
      ...fastMachines,
      brokers: 1,
      combined: true,
      deleters: 1,
      thinkMs: 20,
      syncMs: slowSyncs,
      segmentBytes: 1 << 20,
      storage: rareCheckpoints,
    }),
    intervalMs: 700,
  },
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: 'await this.#shared.commits.commit({ kind: "log-start",',
      replacement:
        "removed = this.#raise(offset);\n" +
        'await this.#shared.commits.commit({ kind: "log-start",',
    },
  ],
} satisfies Mutant;
