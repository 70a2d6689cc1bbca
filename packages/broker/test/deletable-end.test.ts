import type { PartitionLog } from "@sordini/storage";
import { expect, test, vi } from "vitest";
import { prepareDeletion } from "../src/replicas/deletable-end.ts";
import { type LeaderReplica, leaderReplicaOf } from "../src/replicas/leader-replica.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { TestCluster } from "./cluster.ts";

/** Returns a leader with three records, of which its unreachable follower has only the first. */
async function leaderWithUncommitted(configs: Readonly<Record<string, string>> = {}) {
  const cluster = await TestCluster.start([1, 2]);
  const ref = await cluster.topic("flights", { replicas: [1, 2] });
  await cluster.at(1).produce(ref, ["a"]);
  cluster.network.cut(1, 2);
  await cluster.at(1).produce(ref, ["b", "c"], { acks: 0 });
  const resource = { type: "topic", name: "flights" } as const;
  const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await cluster.time.advance(50);
  const partition = [...cluster.broker(1).replicas][0] as Partition;
  const [leader, log] = [
    leaderReplicaOf(partition) as LeaderReplica,
    partition.log as PartitionLog,
  ];
  const stall = () => vi.spyOn(leader, "isWritable", "get").mockReturnValue(false);
  return { leader, log, stall };
}

test("I43: a working leader deletes only below the high watermark of its followers", async () => {
  const { leader, log } = await leaderWithUncommitted();
  log.noteCommitted(2);
  expect(prepareDeletion(leader, log)).toEqual({ end: 1, isEndStalled: false });
});

test("I43: a stalled leader adopts its stored high watermark, and no more", async () => {
  const { leader, log, stall } = await leaderWithUncommitted();
  stall();
  expect(prepareDeletion(leader, log)).toEqual({ end: 1, isEndStalled: true });
  log.noteCommitted(2);
  expect(prepareDeletion(leader, log)).toEqual({ end: 2, isEndStalled: true });
});

test("a compacted log never adopts its stored high watermark", async () => {
  const { leader, log, stall } = await leaderWithUncommitted({
    "cleanup.policy": "compact,delete",
  });
  stall();
  log.noteCommitted(2);
  expect(prepareDeletion(leader, log).end).toBe(1);
});
