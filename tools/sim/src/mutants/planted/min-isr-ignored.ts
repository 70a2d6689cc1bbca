import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "min-isr-ignored",
  what: "Records are committed with fewer replicas in sync than min.insync.replicas requires.",
  breaks: ["I17", "B36"],
  focus: logFocus(["kill"], { minInsync: 3, thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: " || leader.elr.length > 0",
      replacement: "",
    },
    {
      file: "packages/replication/src/high-watermark.ts",
      fragment: "return leader.isr.length < effectiveMinIsr(leader);",
      replacement: "return false;",
    },
  ],
} satisfies Mutant;
