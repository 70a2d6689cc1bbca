import type { Mutant } from "../mutant.ts";
import { fastMachines, quorumFocus } from "../small-focus.ts";

export default {
  name: "controller-replies-before-commit",
  what: "The active controller responds to a command before its records are committed.",
  breaks: ["I12"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"], fastMachines),
  edits: [
    {
      file: "packages/base/src/pipeline/command-pipeline.ts",
      fragment: "const end = await this.#append(command, entry, { changes, effect });",
      replacement:
        "void this.#append(command, entry, { changes, effect });\n    " +
        'const end = { outcome: "committed" } as AppendOutcome;',
    },
  ],
} satisfies Mutant;
