import type { Mutant } from "../mutant.ts";
import { featureFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "txn-dead-session-not-aborted",
  what: "The transaction of a dead SDK producer stays open until its timeout.",
  breaks: ["L6"],
  focus: featureFocus(["reset"], {
    transactionalWriters: 2,
    hasSdkWriter: true,
    copier: "sdk",
    looksLikeKafka3: false,
    thinkMs: 20,
    syncMs: slowSyncs,
  }),
  edits: [
    {
      file: "packages/coordinators/src/transactions/abort-transaction.ts",
      fragment: "return metadata.hasSession ?",
      replacement: "return false ?",
    },
  ],
} satisfies Mutant;
