import type { Mutant } from "../mutant.ts";

export default {
  name: "txn-stale-member-commits",
  what: "A transaction may commit the offsets of a consumer that has lost its partitions.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      producers: 1,
      readers: 1,
      thinkMs: 20,
      transactionalWriters: 1,
      hasSdkWriter: false,
      copier: "sdk",
      brokers: 1,
    },
    faults: ["reset"],
    intervalMs: 1000,
  },
  breaks: ["I36"],
  edits: [
    {
      file: "packages/coordinators/src/offsets/commit-offsets.ts",
      fragment: "isNonMember(command) ? null : checkCommitter(draft, command);",
      replacement: "null;",
    },
  ],
} satisfies Mutant;
