import { partitionOf, type PartitionState, topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { faults } from "../../src/faults/index.ts";
import { Nemesis } from "../../src/faults/nemesis.ts";
import { permanentTopic, Topics } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

/** Injects the fault into a new cluster, and returns the state from before the fault. */
async function withFault(fault: string): Promise<{
  readonly small: SmallCluster;
  readonly before: PartitionState;
  readonly starts: readonly number[];
}> {
  const small = await SmallCluster.started();
  const { cluster } = small;
  const before = topicByName(cluster.image, permanentTopic)?.partitions.get(0) as PartitionState;
  const starts = cluster.nodes().map(({ incarnation }) => incarnation);
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  faults.find(({ name }) => name === fault)?.inject(nemesis, new Chance(1));
  return { small, before, starts };
}

function leaderEpoch({ cluster }: SmallCluster, before: PartitionState): number {
  return partitionOf(cluster.image, before)?.leaderEpoch ?? -1;
}

test("leader isolation moves the leadership without restarting a replica", async () => {
  const { small, before, starts } = await withFault("leader isolation");
  await small.until(() => leaderEpoch(small, before) > before.leaderEpoch + 1);
  expect(small.cluster.nodes().map(({ incarnation }) => incarnation)).toEqual(starts);
});

test("leader kills end the processes of successive leaders", async () => {
  const { small, before, starts } = await withFault("leader kills");
  await small.until(() => leaderEpoch(small, before) > before.leaderEpoch + 1);
  const startsNow = [...small.cluster.machines.values()].map(({ incarnation }) => incarnation);
  expect(startsNow).not.toEqual(starts);
});

test("leader flapping returns the leadership to an earlier leader without a restart", async () => {
  const { small, before, starts } = await withFault("leader flapping");
  const firstEpochs = new Map<number, number>();
  await small.until(() => {
    const { leader = -1, leaderEpoch = -1 } = partitionOf(small.cluster.image, before) ?? {};
    if (leader === -1 || leader === before.replicas[0]) return false;
    const earlier = firstEpochs.get(leader) ?? leaderEpoch;
    firstEpochs.set(leader, earlier);
    return leaderEpoch > earlier;
  });
  expect(small.cluster.nodes().map(({ incarnation }) => incarnation)).toEqual(starts);
});
