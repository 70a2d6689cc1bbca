import type { Mutant } from "../mutant.ts";

export default {
  name: "log-closes-before-its-jobs-end",
  what: "A log is deleted or replaced while its jobs still run, so they can hit its successor.",
  breaks: ["I13", "I16"],
  edits: [
    {
      file: "packages/storage/src/log/segmented-log.ts",
      fragment: "await Promise.all([this.#lifecycle.close(),",
      replacement: "void Promise.all([this.#lifecycle.close(),",
    },
  ],
} satisfies Mutant;
