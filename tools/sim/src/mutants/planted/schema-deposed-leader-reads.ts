import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-deposed-leader-reads",
  what: "A deposed leader of the registry serves reads without confirming its leadership.",
  focus: {
    shape: {
      ...registryFocus.shape,
      minInsync: 1,
      controller: { disconnectGraceMs: 10 },
    },
    faults: ["coordinator deposed"],
    intervalMs: 700,
  },
  breaks: ["I62"],
  edits: [
    {
      file: "packages/broker/src/schemas/store.ts",
      fragment: "await this.#runtime.readPartition(0, { timeoutMs, isLinearizable: true })",
      replacement: "{ image: shard.committedImage }",
    },
  ],
} satisfies Mutant;
