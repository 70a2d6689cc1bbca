import { assert, type NodeId, shuffled } from "@sordini/base";
import { MemoryFiles } from "@sordini/storage-testing";
import { permanentTopic } from "../workload/topics.ts";
import type { DisasterRun } from "./disaster-run.ts";
import { rebuildTopic } from "./rebuild-topic.ts";

/** A sequence of faults and operator commands. It starts with all replicas in sync. */
export interface Disaster {
  readonly name: string;
  /** The records that may end up in the quarantine instead of the partition. */
  readonly quarantines: "none" | "unacknowledged" | "any";
  inject(run: DisasterRun, options: { readonly isLast: boolean }): Promise<void>;
}

export const disasters: readonly Disaster[] = [
  {
    // An ordinary failover must truncate uncommitted records without quarantining them.
    name: "failover",
    quarantines: "none",
    async inject(run) {
      const { leader } = run.state;
      const { network, brokerIds } = run.cluster;
      for (const id of brokerIds) network.block(leader, id);
      await run.advance(100);
      run.losePower([leader]);
      network.unblockAll();
      await run.until("a failover", () => run.state.leader !== leader);
    },
  },
  {
    name: "unclean election",
    quarantines: "any",
    async inject(run) {
      const [stale, ...others] = await withStaleReplica(run);
      run.losePower(others);
      await electAmong(run, [stale]);
    },
  },
  {
    name: "rollback while the other copy is away",
    quarantines: "any",
    async inject(run) {
      const [stale, rolledBack, away] = await withStaleReplica(run);
      const { disk } = run.cluster.node(rolledBack);
      const backup = disk.files.image();
      await run.writeForAWhile();
      run.losePower([rolledBack, away]);
      disk.files = new MemoryFiles(backup);
      await electAmong(run, [stale, rolledBack]);
      if (run.chance.isHit(0.6)) await moveAwayAndBack(run, away);
    },
  },
  {
    name: "rebuild",
    quarantines: "unacknowledged",
    async inject(run, { isLast }) {
      await withStaleReplica(run);
      run.losePower([...run.cluster.machines.keys()]);
      await run.complete("the rebuild", rebuildTopic(run, { keepsOldMetadata: !isLast }));
    },
  },
];

/**
 * Makes replicas truncate between their log start and their oldest producer snapshot. For example,
 * one replica stops at offset 100. At 110 the others delete the records below 80, for which they
 * store a snapshot. The stale replica is then elected. Only a focus injects this disaster.
 */
const electionAfterDeletion: Disaster = {
  name: "unclean election after a deletion",
  quarantines: "any",
  async inject(run) {
    await run.advance(400);
    const replicatedOffset = [...run.acknowledged.values()].at(-1) ?? 0;
    const [stale, ...others] = await withStaleReplica(run);
    run.deleteRecords(replicatedOffset);
    await run.advance(400);
    run.losePower(others);
    await electAmong(run, [stale]);
  },
};

/** Returns the disaster that a focus names. */
export function disasterNamed(name: string): Disaster {
  const disaster = [...disasters, electionAfterDeletion].find((each) => each.name === name);
  assert(disaster !== undefined, `unknown disaster "${name}"`);
  return disaster;
}

/** Stops a broker while the other two keep writing. Returns all three, with that one first. */
async function withStaleReplica(run: DisasterRun): Promise<[NodeId, NodeId, NodeId]> {
  const ids = shuffled(run.chance.rng, run.cluster.brokerIds) as [NodeId, NodeId, NodeId];
  // An unclean election refuses an empty replica.
  await run.until("a durable record", () =>
    [...(run.cluster.brokerAt(ids[0])?.replicas ?? [])].some(
      ({ log }) => (log?.durableEnd ?? 0) > 0,
    ),
  );
  run.losePower([ids[0]]);
  await run.until("a smaller ISR", () => !run.state.isr.includes(ids[0]));
  await run.writeForAWhile();
  return ids;
}

/** Starts these brokers and makes one of them lead, whatever its log lacks. */
async function electAmong(run: DisasterRun, ids: readonly NodeId[]): Promise<void> {
  await run.until("an offline partition", () => run.state.leader === -1);
  for (const id of ids) run.cluster.node(id).start();
  const command = { kind: "electLeaders", election: "unclean", partitions: null } as const;
  const elect = async () => {
    while (run.state.leader === -1) {
      await run.client.process.sleep(200);
      await run.client.submit(command, 1_000);
    }
  };
  await run.complete("an unclean election", elect());
  await run.writeForAWhile();
}

/** Removes a stopped broker's replica, and adds it again before or after its log is deleted. */
async function moveAwayAndBack(run: DisasterRun, away: NodeId): Promise<void> {
  const { replicas } = run.state;
  const remaining = replicas.filter((id) => id !== away);
  await reassign(run, remaining);
  run.cluster.counts.add("disaster: move");
  await run.writeForAWhile();
  if (run.chance.isHit(0.7)) {
    await run.recover();
    const node = run.cluster.node(away);
    await run.until("the removal", () => node.logDirectory?.get(run.state) === undefined);
  }
  await reassign(run, replicas);
}

function reassign(run: DisasterRun, replicas: readonly NodeId[]): Promise<void> {
  const command = {
    kind: "alterReassignments",
    partitions: [{ topic: permanentTopic, partition: 0, replicas }],
    allowReplicationFactorChange: true,
    validateOnly: false,
  } as const;
  const submit = async () => {
    while (run.state.replicas.length !== replicas.length) {
      await run.client.submit(command, 1_000);
      await run.client.process.sleep(200);
    }
  };
  return run.complete("a reassignment", submit());
}
