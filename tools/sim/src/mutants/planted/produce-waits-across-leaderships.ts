import type { Mutant } from "../mutant.ts";

export default {
  name: "produce-waits-across-leaderships",
  what:
    "A produce that waits when the leadership ends is answered by a later " +
    "leadership's high watermark.",
  breaks: ["I22", "I16"],
  edits: [
    {
      file: "packages/broker/src/replicas/change-role.ts",
      fragment: "const before = leaderReplicaOf(partition);",
      replacement:
        "const kept = partition as unknown as { led?: LeaderReplica };\n      " +
        "const before = kept.led ?? null;",
    },
    {
      file: "packages/broker/src/replicas/change-role.ts",
      fragment: "if (before === null) partition.setRole(led, why);",
      replacement:
        "kept.led = led;\n      if (partition.role !== led) partition.setRole(led, why);",
    },
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "this.#state = state;\n    this.followers.drop(why);",
      replacement: "this.#isOver = false;\n    this.#state = state;\n    this.followers.drop(why);",
    },
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "this.#isOver = true;\n    this.stopAppends(why);",
      replacement: "this.#isOver = true;\n    this.followers.drop(why);",
    },
  ],
} satisfies Mutant;
