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
    // The first election after the rebuild would otherwise compare the logs again.
    {
      file: "packages/metadata/src/plan/log-elections.ts",
      fragment: "const winner = mostCompleteLog(logs, trusted);",
      replacement:
        "const isRebuilt = state.quorumRecoveryEpoch > (state.recoveryEpoch ?? 0);" +
        "const chosen = logs.filter((log) => !isRebuilt || trusted.includes(log.brokerId));" +
        "const winner = mostCompleteLog(chosen, trusted);",
    },
  ],
} satisfies Mutant;
