import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-truncates-without-quarantine",
  what: "A voter truncates committed entries that a rolled-back leader lacks, and keeps no copy.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/controller/src/raft-node/raft-node.ts",
      fragment: "this.#quarantine.beforeOutput(output);",
      replacement: "",
    },
  ],
} satisfies Mutant;
