import type { Mutant } from "../mutant.ts";

export default {
  name: "produce-waits-across-leaderships",
  what:
    "A pending Produce request survives a leadership and is completed by the high watermark of a" +
    " later one.",
  focus: {
    shape: { controllers: 1, combined: false, minInsync: 1, thinkMs: 20 },
    faults: ["leader isolation", "leader flapping"],
    intervalMs: 300,
  },
  breaks: ["I22", "I16"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/change-role.ts",
      fragment: "const before = leaderReplicaOf(partition);",
      replacement:
        "const kept = partition as unknown as { leader?: LeaderReplica };\n      " +
        "const before = kept.leader ?? null;",
    },
    {
      file: "packages/broker/src/lifecycle/change-role.ts",
      fragment: "if (before === null) partition.setRole(leader, error);",
      replacement:
        "kept.leader = leader;\nif (partition.role !== leader) partition.setRole(leader, error);",
    },
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "this.#state = state;\n    this.followers.drop(error);",
      replacement:
        "this.#hasEnded = false;\n    this.#state = state;\n    this.followers.drop(error);",
    },
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "this.#hasEnded = true;\n    this.stopAppends(error);",
      replacement: "this.#hasEnded = true;\n    this.followers.drop(error);",
    },
  ],
} satisfies Mutant;
