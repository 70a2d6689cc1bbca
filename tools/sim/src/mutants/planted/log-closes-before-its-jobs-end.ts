import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "log-closes-before-its-jobs-end",
  what: "A log is deleted or replaced while its jobs still run, so they can hit its successor.",
  breaks: ["I13", "I16"],
  focus: logFocus(["slow job and rot", "administration"], { cleanerBackoffMs: 20, recurs: true }),
  edits: [
    {
      file: "packages/storage/src/log/segmented-log.ts",
      fragment: "await Promise.all([this.#lifecycle.close(),",
      replacement: "void Promise.all([this.#lifecycle.close(),",
    },
  ],
} satisfies Mutant;
