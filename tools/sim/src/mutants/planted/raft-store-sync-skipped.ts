import type { Mutant } from "../mutant.ts";
import { quorumFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "raft-store-sync-skipped",
  what: "The Raft log is reported as synced while its write is still in flight.",
  breaks: ["I8", "I1"],
  focus: quorumFocus(["power loss"], { syncMs: slowSyncs }),
  edits: [
    {
      file: "packages/controller/src/raft-node/disk-queue.ts",
      fragment: "await this.#store.persist(units, this.#commit);",
      replacement:
        "const writing = this.#store.persist(units, this.#commit);\n        " +
        "if (!this.#stopped) this.#events.onPersisted(last.sequence);\n        " +
        "await writing;",
    },
  ],
} satisfies Mutant;
