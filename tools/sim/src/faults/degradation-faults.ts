import type { NodeId } from "@sordini/base";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Fault } from "./fault.ts";

/** The broker that a fault affects, and another broker for the faults of one link. */
export interface Victim {
  readonly nodeId: NodeId;
  readonly peerId: NodeId;
}

/** Faults of one machine whose process keeps running. They last until `endDegradation`. */
export const degradations = {
  "hung disk": (cluster, { nodeId }) => cluster.node(nodeId).disk.hang(),
  "slow disk": (cluster, { nodeId }) => cluster.node(nodeId).disk.slowDown(2_000),
  "long one-way cut": ({ network }, { nodeId, peerId }) => network.block(nodeId, peerId),
  "listener cut from one broker": ({ network }, { nodeId, peerId }) => {
    network.blockListener(peerId, nodeId);
  },
  "listener cut from all brokers": ({ network, brokerIds }, { nodeId }) => {
    for (const peerId of brokerIds) network.blockListener(peerId, nodeId);
  },
  "outbound connections cut": ({ network, brokerIds }, { nodeId }) => {
    for (const peerId of brokerIds) network.blockListener(nodeId, peerId);
  },
} satisfies Record<string, (cluster: SimCluster, victim: Victim) => void>;

export type Degradation = keyof typeof degradations;
export const degradationNames = Object.keys(degradations) as Degradation[];

/** Heals the victim's disk and all links. */
export function endDegradation(cluster: SimCluster, { nodeId }: Victim): void {
  cluster.node(nodeId).disk.recover();
  cluster.network.unblockAll();
}

/** Degrades a machine for long enough that the controller may notice it, amid other faults. */
export const degradedMachine: Fault = {
  name: "degraded machine",
  weight: 1,
  inject(nemesis, chance) {
    const { cluster } = nemesis;
    const nodeId = chance.pick(nemesis.nodeIds);
    const peers = cluster.brokerIds.filter((id) => id !== nodeId);
    if (peers.length === 0) return null;
    const victim = { nodeId, peerId: chance.pick(peers) };
    const name = chance.pick(degradationNames);
    degradations[name](cluster, victim);
    nemesis.later(chance.pick([2_500, 4_000]), `${name} ends`, () =>
      endDegradation(cluster, victim),
    );
    return `n${nodeId}, ${name}`;
  },
};
