import { type NodeId, shuffled } from "@sordini/base";
import { partitionsOf, type PartitionState, topicsOf } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient } from "../workload/cluster-client.ts";
import { submitMs } from "../workload/moves/commands.ts";
import { queuePartitionsOf } from "../workload/workers/cluster-watch.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { restartCleanly } from "./process-faults.ts";

// These events move the leaders and the coordinator of a queue, and must not make any job start
// again (I104). Each requires a healthy cluster, so that the queue stays available.

type Target = PartitionState & { readonly topic: string };

const pollMs = 200;

export const queueEvents = [
  queueEvent("planned leader change", ({ cluster, topics }, target) => {
    const replicas = [...followersOf(target), target.leader];
    void reassign(cluster, target, replicas).then(() => topics.electPreferred());
  }),
  queueEvent("leader reassignment", ({ cluster }, target) => {
    const others = cluster.brokerIds.filter((id) => !target.replicas.includes(id));
    const [successor = target.leader] = others;
    void reassign(cluster, target, [successor, ...followersOf(target)]);
  }),
  queueEvent("careful rolling restart", (nemesis, _, chance) => {
    restartInTurn(nemesis, shuffled(chance.rng, nemesis.cluster.brokerIds));
  }),
  queueEvent("queue leader crash", (nemesis, { leader }, chance) => {
    const node = nemesis.cluster.node(leader);
    nemesis.cluster.kill(node);
    nemesis.startLater(node, chance.pick([300, 1_500]));
  }),
];

function queueEvent(
  name: string,
  act: (nemesis: Nemesis, target: Target, chance: Chance) => void,
): Fault {
  return {
    name,
    weight: 1,
    inject(nemesis, chance) {
      if (!isHealthy(nemesis.cluster)) return null;
      const target = chance.pick(queuePartitionsOf(nemesis.cluster));
      act(nemesis, target, chance);
      return `${target.topic}-${target.partition} is led by n${target.leader}`;
    },
  };
}

function restartInTurn(nemesis: Nemesis, brokerIds: readonly NodeId[]): void {
  const { cluster } = nemesis;
  const [first, ...rest] = brokerIds;
  if (first === undefined) return;
  const isReady = isHealthy(cluster);
  if (isReady) restartCleanly(nemesis, cluster.node(first), 300);
  nemesis.later(pollMs, "a rolling restart continues", () =>
    restartInTurn(nemesis, isReady ? rest : brokerIds),
  );
}

function isHealthy({ machines, image }: SimCluster): boolean {
  const partitions = topicsOf(image).flatMap(partitionsOf);
  return (
    [...machines.values()].every(({ isRunning, isStopping }) => isRunning && !isStopping) &&
    partitions.every(({ isr, replicas }) => isr.length === replicas.length)
  );
}

function followersOf({ replicas, leader }: Target): NodeId[] {
  return replicas.filter((id) => id !== leader);
}

async function reassign(cluster: SimCluster, { topic, partition }: Target, replicas: NodeId[]) {
  const partitions = [{ topic, partition, replicas }];
  const options = { allowReplicationFactorChange: false, validateOnly: false };
  await new ClusterClient(cluster).submit(
    { kind: "alterReassignments", partitions, ...options },
    submitMs,
  );
}
