import type { Mutant } from "../mutant.ts";

export default {
  name: "full-disk-deletion-unrecorded",
  what: "A full log directory deletes segments without recording the new log start offset.",
  focus: {
    shape: { controllers: 1, combined: false, deleters: 1, durability: "fsync", thinkMs: 20 },
    faults: ["records fill disks"],
    intervalMs: 1_000,
  },
  breaks: ["I43", "I13"],
  edits: [
    {
      file: "packages/storage/src/log/log-retention.ts",
      fragment: "await recordLogStart(this.#shared, { id, offset, previous });",
      replacement: "",
    },
  ],
} satisfies Mutant;
