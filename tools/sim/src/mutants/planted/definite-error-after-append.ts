import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "definite-error-after-append",
  what: "A batch that was appended gets an error that says it was not.",
  breaks: ["I23"],
  focus: logFocus(["kill"], { minInsync: 3, thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/client-checks.ts",
      fragment: '"NOT_ENOUGH_REPLICAS_AFTER_APPEND",',
      replacement: '"NOT_ENOUGH_REPLICAS",',
    },
  ],
} satisfies Mutant;
