import type { NodeId } from "@sordini/base";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Fault } from "./fault.ts";

/** The broker that a fault affects, and another broker for the faults of one link. */
export interface Victim {
  readonly nodeId: NodeId;
  readonly peerId: NodeId;
}

/** Faults of one machine whose process keeps running. They last until `endSickness` is called. */
export const sicknesses = {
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

export type Sickness = keyof typeof sicknesses;
export const sicknessNames = Object.keys(sicknesses) as Sickness[];

/** Restores the victim's disk and all links. */
export function endSickness(cluster: SimCluster, { nodeId }: Victim): void {
  cluster.node(nodeId).disk.recover();
  cluster.network.unblockAll();
}

/** Makes a machine sick for long enough that it may be degraded, while other faults continue. */
export const sickMachine: Fault = {
  name: "sick machine",
  weight: 1,
  inject(nemesis, chance) {
    const { cluster } = nemesis;
    const nodeId = chance.pick(nemesis.nodeIds);
    const peers = cluster.brokerIds.filter((id) => id !== nodeId);
    if (peers.length === 0) return null;
    const victim = { nodeId, peerId: chance.pick(peers) };
    const name = chance.pick(sicknessNames);
    sicknesses[name](cluster, victim);
    nemesis.later(chance.pick([2_500, 4_000]), `${name} ends`, () => endSickness(cluster, victim));
    return `n${nodeId}, ${name}`;
  },
};
