import { type NodeId, shuffled } from "@sordini/base";
import { MemoryFiles } from "@sordini/storage-testing";
import type { DisasterCluster } from "./disaster-cluster.ts";
import { rebuildTopic } from "./rebuild-topic.ts";

/** A sequence of faults and operator commands. It starts with all replicas in sync. */
export interface Disaster {
  readonly name: string;
  /** The records that may end up in the quarantine instead of the partition. */
  readonly quarantines: "none" | "unacknowledged" | "any";
  inject(site: DisasterCluster, options: { readonly isLast: boolean }): Promise<void>;
}

export const disasters: readonly Disaster[] = [
  {
    // This is the counterexample: the leader's uncommitted records must leave no trace.
    name: "failover",
    quarantines: "none",
    async inject(site) {
      const { leader } = site.state;
      const { network, brokerIds } = site.cluster;
      for (const id of brokerIds) network.block(leader, id);
      await site.pass(100);
      site.losePower([leader]);
      network.unblockAll();
      await site.until("a failover", () => site.state.leader !== leader);
    },
  },
  {
    name: "unclean election",
    quarantines: "any",
    async inject(site) {
      const [stale, ...others] = await withStaleReplica(site);
      site.losePower(others);
      await electAmong(site, [stale]);
    },
  },
  {
    name: "rollback while the other copy is away",
    quarantines: "any",
    async inject(site) {
      const [stale, rolledBack, away] = await withStaleReplica(site);
      const { disk } = site.cluster.node(rolledBack);
      const backup = disk.files.image();
      await site.writeForAWhile();
      site.losePower([rolledBack, away]);
      disk.files = new MemoryFiles(backup);
      await electAmong(site, [stale, rolledBack]);
    },
  },
  {
    name: "rebuild",
    quarantines: "unacknowledged",
    async inject(site, { isLast }) {
      await withStaleReplica(site);
      site.losePower([...site.cluster.machines.keys()]);
      // Without any metadata the cluster starts at metadata.version 1, where I80 is weaker.
      await site.complete("the rebuild", rebuildTopic(site, { keepsOldMetadata: !isLast }));
    },
  },
];

/** Stops a broker while the other two keep writing. Returns all three, with that one first. */
async function withStaleReplica(site: DisasterCluster): Promise<[NodeId, NodeId, NodeId]> {
  const ids = shuffled(site.chance.rng, site.cluster.brokerIds) as [NodeId, NodeId, NodeId];
  site.losePower([ids[0]]);
  await site.until("a smaller ISR", () => !site.state.isr.includes(ids[0]));
  await site.writeForAWhile();
  return ids;
}

/** Starts these brokers and makes one of them lead, whatever its log lacks. */
async function electAmong(site: DisasterCluster, ids: readonly NodeId[]): Promise<void> {
  await site.until("an offline partition", () => site.state.leader === -1);
  for (const id of ids) site.cluster.node(id).start();
  const command = { kind: "electLeaders", election: "unclean", partitions: null } as const;
  const elect = async () => {
    while (site.state.leader === -1) {
      await site.client.process.sleep(200);
      await site.client.submit(command, 1_000);
    }
  };
  await site.complete("an unclean election", elect());
  await site.writeForAWhile();
}
