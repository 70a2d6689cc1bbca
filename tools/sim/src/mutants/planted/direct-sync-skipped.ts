import type { Mutant } from "../mutant.ts";

export default {
  name: "direct-sync-skipped",
  what: "Appends that bypass the journal count as durable although their segment is not synced.",
  focus: {
    shape: { controllers: 1, combined: false, storage: { directBytesMax: 1 } },
    faults: ["power loss"],
    intervalMs: 500,
  },
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/journal/group-commit.ts",
      fragment: "allEndedOrThrow(direct.map(({ log }) => log.sync().then(this.#noteStep)))",
      replacement: "undefined",
    },
  ],
} satisfies Mutant;
