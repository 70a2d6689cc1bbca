import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-backoff-lost-on-failover",
  what: "A new leader delivers released records without waiting for their due time.",
  focus: shareFocus,
  breaks: ["I88"],
  edits: [
    {
      file: "packages/replication/src/share/page-codec.ts",
      fragment: "now + readDelayMs(reader, wallMs)",
      replacement: "now + 0 * readDelayMs(reader, wallMs)",
    },
  ],
} satisfies Mutant;
