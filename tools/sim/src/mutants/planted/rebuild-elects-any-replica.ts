import type { Mutant } from "../mutant.ts";

export default {
  name: "rebuild-elects-any-replica",
  what: "A rebuild chooses a leader without comparing the logs.",
  focus: "disasters",
  breaks: ["I16"],
  edits: [
    {
      file: "packages/controller/src/quorum-recovery/rebuilt-partitions.ts",
      fragment: "const latest = mostCompleteLog(replicas)",
      replacement: "const latest = replicas.at(-1)",
    },
  ],
} satisfies Mutant;
