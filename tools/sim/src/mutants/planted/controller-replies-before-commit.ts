import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-replies-before-commit",
  what: "The active controller responds to a command before its records are committed.",
  breaks: ["I12"],
  edits: [
    {
      file: "packages/base/src/pipeline/command-pipeline.ts",
      fragment: "const end = await this.#append(command, entry, changes);",
      replacement:
        "void this.#append(command, entry, changes);\n    " +
        'const end = { outcome: "committed" } as AppendOutcome;',
    },
  ],
} satisfies Mutant;
