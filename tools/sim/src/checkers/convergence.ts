import { isSameEndpoint, type NodeId, recordBatchBytesMax } from "@sordini/base";
import type { Broker, ReplicaView } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import { nodeCompression } from "@sordini/compression";
import { type Image, type PartitionState, topicsOf } from "@sordini/metadata";
import { isSame } from "@sordini/raft";
import { iterateRecords, recordBytesOf } from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import { type ClusterView, InvariantViolation } from "./cluster-view.ts";
import { isSameImage } from "./image-text.ts";
import { imageOf } from "./raft/broker-images.ts";
import { type OffsetRange, readRecordSets } from "./read-log.ts";
import { firstDifference } from "./replication/partition-model.ts";
import { resolveTransactions } from "./transactions/logged-transactions.ts";

// Once the faults have ended, all running nodes must converge on the same state. Partitions without
// a running in-sync replica are skipped, because they are unavailable but not incorrect.

/** The partitions and brokers that are exempt because a fault exceeded the guarantees. */
export interface ConvergenceExemptions {
  readonly isUnavailable: (state: PartitionState) => boolean;
  /** Returns true for a broker that the controllers correctly refuse to register. */
  readonly isLockedOut: (nodeId: NodeId) => boolean;
}

/**
 * Why the cluster has not converged. It is not an Error, because it is created after every event.
 */
export interface Divergence {
  /** L1, L2, L3, L8 or L9. */
  readonly invariant: string;
  readonly text: string;
}

const none: ConvergenceExemptions = { isUnavailable: () => false, isLockedOut: () => false };

/**
 * Returns why the cluster has not converged yet, or null if it has. It checks L1, L8 and L9 for the
 * controllers, and L2 and L3 for the partitions. It reads no disk, so it can run after every event.
 */
export function findDivergence(
  cluster: ClusterView,
  exemptions: ConvergenceExemptions = none,
): Divergence | null {
  const controllers: Controller[] = [];
  const brokers = new Map<NodeId, Broker>();
  for (const { nodeId, controller, broker } of cluster.nodes()) {
    if (controller !== null) controllers.push(controller);
    if (broker !== null && !exemptions.isLockedOut(nodeId)) brokers.set(nodeId, broker);
  }
  const active = controllers.filter(({ isActive }) => isActive);
  const [leader] = active;
  if (leader === undefined || active.length > 1) {
    return { invariant: "L1", text: `${active.length} controllers are active` };
  }
  return (
    findControllerDivergence(leader, controllers) ??
    findBrokerDivergence(leader.image, brokers, exemptions)
  );
}

/**
 * Checks that all running replicas hold the same batches below the high watermark, from the same
 * epochs (I20). Replicas that are being truncated are skipped. Call it after the cluster has
 * converged. Throws `InvariantViolation`, or the error of a failed read.
 */
export async function checkLogsAgree(cluster: ClusterView): Promise<void> {
  const replicas = new Map<string, ReplicaView[]>();
  for (const { broker } of cluster.nodes()) {
    for (const partition of broker?.replicas ?? []) {
      const key = nameOf(partition.ref);
      const others = replicas.get(key);
      if (others === undefined) replicas.set(key, [partition]);
      else others.push(partition);
    }
  }
  // One partition after another would follow the cleaner, and wait for each of its passes.
  await Promise.all([...replicas.values()].map(compareReplicas));
}

function findControllerDivergence(
  leader: Controller,
  controllers: readonly Controller[],
): Divergence | null {
  const { core, applied } = leader.raft;
  const open = core.log.voters.entries.at(-1)?.index ?? 0;
  if (open > core.commit) return { invariant: "L9", text: "a voter change is not committed" };
  for (const { self, raft, image, endpoint } of controllers) {
    const voter = core.log.voters.current.find((each) => isSame(each, self));
    if (
      voter !== undefined &&
      endpoint !== undefined &&
      !isSameEndpoint(voter.endpoint, endpoint)
    ) {
      return { invariant: "L9", text: `the log has an old endpoint for voter ${self.nodeId}` };
    }
    if (raft.applied !== applied) {
      const text = `controller ${self.nodeId} has applied ${raft.applied} of ${applied} entries`;
      return { invariant: "L8", text };
    }
    if (isSameImage(image, leader.image)) continue;
    return { invariant: "L8", text: `controller ${self.nodeId} has a different image` };
  }
  return null;
}

function findBrokerDivergence(
  image: Image,
  brokers: ReadonlyMap<NodeId, Broker>,
  { isUnavailable }: ConvergenceExemptions,
): Divergence | null {
  const partitions = new Map<string, Map<NodeId, ReplicaView>>();
  for (const [nodeId, broker] of brokers) {
    if (!isSameImage(imageOf(broker), image)) {
      return { invariant: "L8", text: `broker ${nodeId} has a different image` };
    }
    for (const partition of broker.replicas) {
      const name = nameOf(partition.ref);
      const known = partitions.get(name) ?? new Map<NodeId, ReplicaView>();
      partitions.set(name, known.set(nodeId, partition));
    }
  }
  for (const topic of topicsOf(image)) {
    for (const state of topic.partitions.values()) {
      if (isUnavailable(state)) continue;
      const replicas = partitions.get(nameOf(state)) ?? new Map<NodeId, ReplicaView>();
      const alive = state.replicas.filter((nodeId) => brokers.has(nodeId));
      const divergence = findPartitionDivergence(state, { alive, replicas });
      const name = `${topic.name}-${state.partition}`;
      if (divergence !== null) return { ...divergence, text: `${name}: ${divergence.text}` };
    }
  }
  return null;
}

function findPartitionDivergence(
  { isr, leader, leaderEpoch }: PartitionState,
  parts: {
    readonly alive: readonly NodeId[];
    readonly replicas: ReadonlyMap<NodeId, ReplicaView>;
  },
): Divergence | null {
  const { alive, replicas } = parts;
  if (!isr.some((nodeId) => alive.includes(nodeId))) return null;
  const leaderReplica = replicas.get(leader)?.replica;
  if (leaderReplica?.role !== "leader")
    return { invariant: "L3", text: "no replica is the leader" };
  for (const nodeId of alive) {
    const { log, replica } = replicas.get(nodeId) ?? { log: null, replica: null };
    if (log?.online !== true) {
      return { invariant: "L3", text: `the log of replica ${nodeId} is offline` };
    }
    if (replica?.leaderEpoch !== leaderEpoch || replica.role === "offline") {
      return { invariant: "L3", text: `replica ${nodeId} has no role in epoch ${leaderEpoch}` };
    }
    const { highWatermark } = replica;
    if (log.durableEnd === leaderReplica.logEnd && highWatermark === leaderReplica.logEnd) continue;
    const text = `replica ${nodeId} is durable to ${log.durableEnd}, committed to ${highWatermark}`;
    return {
      invariant: "L2",
      text: `${text}, but the leader's log ends at ${leaderReplica.logEnd}`,
    };
  }
  if (isr.length === alive.length && alive.every((nodeId) => isr.includes(nodeId))) return null;
  return { invariant: "L3", text: `the ISR is ${isr.join()}, but ${alive.join()} are running` };
}

function nameOf(ref: { readonly topicId: string; readonly partition: number }): string {
  return `${ref.topicId} ${ref.partition}`;
}

async function compareReplicas(partitions: readonly ReplicaView[]): Promise<void> {
  const open = partitions.flatMap((partition) => {
    const { log, replica, isBusy } = partition;
    return log?.online === true && replica.role !== "offline" && !isBusy
      ? [{ partition, log, replica }]
      : [];
  });
  const [first, ...others] = open;
  const name = partitions[0]?.name ?? "";
  if (first === undefined) return;
  const from = Math.max(...open.map(({ log }) => log.logStart));
  const to = Math.min(...open.map(({ replica }) => replica.highWatermark));
  // Retention, a truncation or a move may change a log, and the comparison must then restart.
  const hasMoved = () =>
    open.some(({ partition, log }) => partition.isBusy || !log.online || log.logStart > from);
  const isCompacted = first.log.config.compaction !== null;
  const digest = isCompacted ? lastValuesOf : digestOf;
  const expected = await digest(first.log, { from, to });
  for (const { log } of others) {
    const found = await digest(log, { from, to });
    if (hasMoved()) return compareReplicas(partitions);
    // Replicas may have learned different epochs for offsets that compaction has removed.
    const offset = isCompacted ? null : firstDifference(first.log.epochs, log.epochs, { from, to });
    if (offset !== null) {
      throw new InvariantViolation("I20", `${name}: replicas differ in the epoch of ${offset}`);
    }
    if (found === expected && found !== null) continue;
    // A record that was committed during the comparison may have superseded one in the range.
    const hasGrown = open.every(({ partition }) => partition.replica.highWatermark > to);
    if (isCompacted && hasGrown) return compareReplicas(partitions);
    const text = `${name}: two replicas differ between ${from} and ${to}`;
    throw new InvariantViolation("I20", `${text} (${expected}, ${found})`);
  }
}

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/**
 * Returns the FNV-1a hash and the size of the batches in the range, regardless of how reads split
 * them. Returns null if the log does not hold the whole range.
 */
async function digestOf(log: PartitionLog, range: OffsetRange): Promise<string | null> {
  const recordSets = await readRecordSets(log, range);
  if (recordSets === null) return null;
  let hash = 0x811c9dc5;
  let sizeBytes = 0;
  for (const recordSet of recordSets) {
    sizeBytes += recordSet.length;
    for (const byte of recordSet) hash = Math.imul(hash ^ byte, 0x01000193);
  }
  return `${(hash >>> 0).toString(16)} of ${sizeBytes} bytes`;
}

/**
 * Replicas are compacted independently, so only the last committed value of each key and the open
 * transactions must match (I44).
 */
async function lastValuesOf(log: PartitionLog, range: OffsetRange): Promise<string | null> {
  const { sizeBytes } = log;
  const recordSets = await readRecordSets(log, range);
  // The cleaner may have removed the tombstone of a value that was already read, so read again.
  if (log.sizeBytes !== sizeBytes) return lastValuesOf(log, range);
  if (recordSets === null) return null;
  const last = new Map<string, string>();
  for (const batch of resolveTransactions(recordSets).batches) {
    const { header, recordSet, result } = batch;
    if (result === "open") last.set(`open ${header.baseOffset}`, `${header.producerId}`);
    if (result !== "commit") continue;
    for (const record of iterateRecords(recordBytesOf(recordSet, batch, decompression), header)) {
      const key = record.key?.join() ?? "";
      last.delete(key);
      if (record.value === null) continue; // Another replica may have removed the tombstone.
      last.set(key, `${record.offset} of ${header.leaderEpoch}: ${record.value.join()}`);
    }
  }
  return JSON.stringify([...last]);
}
