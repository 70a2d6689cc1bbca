import { isSameEndpoint, type NodeId, type Offset } from "@sordini/base";
import type { Broker, ReplicaView } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import { nodeCompression } from "@sordini/compression";
import { type Image, type PartitionState, topicsOf } from "@sordini/metadata";
import { isSame } from "@sordini/raft";
import {
  iterateBatches,
  iterateRecords,
  recordBytesOf,
  decompressedBytesMax,
} from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import { type ClusterView, InvariantViolation } from "./cluster-view.ts";
import { isSameImage } from "./image-text.ts";
import { imageOf } from "./raft/broker-images.ts";
import { firstDifference } from "./replication/partition-model.ts";

// What must hold once the faults are over and the cluster has had its time: everything that runs
// agrees. Partitions of which no in-sync replica runs are left out: unavailable, but not wrong.

/** What was lost in a way that nothing promises to survive. */
export interface Exceptions {
  readonly isUnavailable: (state: PartitionState) => boolean;
  /** A broker that the controllers rightly keep out. */
  readonly isKeptOut: (nodeId: NodeId) => boolean;
}

/** What keeps a cluster from rest; asked after each event, so it is no error with a stack yet. */
export interface Unrest {
  /** L1, L2, L3, L8 or L9. */
  readonly invariant: string;
  readonly text: string;
}

const none: Exceptions = { isUnavailable: () => false, isKeptOut: () => false };

/**
 * Why the cluster is not at rest yet: L1, L8, L9 of the controllers, L2 and L3 of the partitions.
 * Null when it is. Reads no disk, so that it can be asked again and again while time passes.
 */
export function whyNotAtRest(cluster: ClusterView, exceptions: Exceptions = none): Unrest | null {
  const controllers: Controller[] = [];
  const brokers = new Map<NodeId, Broker>();
  for (const { nodeId, controller, broker } of cluster.nodes()) {
    if (controller !== null) controllers.push(controller);
    if (broker !== null && !exceptions.isKeptOut(nodeId)) brokers.set(nodeId, broker);
  }
  const active = controllers.filter(({ isActive }) => isActive);
  const [leader] = active;
  if (leader === undefined || active.length > 1) {
    return { invariant: "L1", text: `${active.length} controllers are active` };
  }
  return (
    whyControllersDiffer(leader, controllers) ?? whyBrokersLag(leader.image, brokers, exceptions)
  );
}

/**
 * I20 in bytes: whatever runs and is in sync holds the same batches below the high watermark, from
 * the same epochs; but for a log that is being cut at present. Call at rest; throws
 * `InvariantViolation`, and what a log's `read` rejects with.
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
  for (const partitions of replicas.values()) await compareReplicas(partitions);
}

function whyControllersDiffer(
  leader: Controller,
  controllers: readonly Controller[],
): Unrest | null {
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
    return { invariant: "L8", text: `controller ${self.nodeId} has another image` };
  }
  return null;
}

function whyBrokersLag(
  image: Image,
  brokers: ReadonlyMap<NodeId, Broker>,
  { isUnavailable }: Exceptions,
): Unrest | null {
  const partitions = new Map<string, Map<NodeId, ReplicaView>>();
  for (const [nodeId, broker] of brokers) {
    if (!isSameImage(imageOf(broker), image)) {
      return { invariant: "L8", text: `broker ${nodeId} has another image` };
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
      const why = whyPartitionLags(state, { alive, replicas });
      const name = `${topic.name}-${state.partition}`;
      if (why !== null) return { ...why, text: `${name}: ${why.text}` };
    }
  }
  return null;
}

function whyPartitionLags(
  { isr, leader, leaderEpoch }: PartitionState,
  parts: {
    readonly alive: readonly NodeId[];
    readonly replicas: ReadonlyMap<NodeId, ReplicaView>;
  },
): Unrest | null {
  const { alive, replicas } = parts;
  if (!isr.some((nodeId) => alive.includes(nodeId))) return null;
  const leads = replicas.get(leader)?.replica;
  if (leads?.role !== "leader") return { invariant: "L3", text: "no replica leads" };
  for (const nodeId of alive) {
    const { log, replica } = replicas.get(nodeId) ?? { log: null, replica: null };
    if (log?.online !== true) {
      return { invariant: "L3", text: `the log of replica ${nodeId} is not in service` };
    }
    if (replica?.leaderEpoch !== leaderEpoch || replica.role === "offline") {
      return { invariant: "L3", text: `replica ${nodeId} has no part in epoch ${leaderEpoch}` };
    }
    const { highWatermark } = replica;
    if (log.durableEnd === leads.logEnd && highWatermark === leads.logEnd) continue;
    const text = `replica ${nodeId} is durable to ${log.durableEnd}, committed ${highWatermark}`;
    return { invariant: "L2", text: `${text}, of ${leads.logEnd}` };
  }
  if (isr.length === alive.length && alive.every((nodeId) => isr.includes(nodeId))) return null;
  return { invariant: "L3", text: `in sync are ${isr.join(", ")}, alive ${alive.join(", ")}` };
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
  // Retention goes on, and where nobody leads a log may be cut: then what was read says nothing.
  const hasMoved = () => open.some((it) => it.partition.isBusy || it.log.logStart > from);
  const isCompacted = first.log.config.compaction !== null;
  const digest = isCompacted ? lastValuesOf : digestOf;
  const expected = await digest(first.log, { from, to });
  for (const { log } of others) {
    const found = await digest(log, { from, to });
    if (hasMoved()) return compareReplicas(partitions);
    // Of offsets that nobody has a record at any more replicas may have learnt different epochs.
    const offset = isCompacted ? null : firstDifference(first.log.epochs, log.epochs, { from, to });
    if (offset !== null) {
      throw new InvariantViolation("I20", `${name}: ${offset} is of two epochs in two replicas`);
    }
    if (found === expected && found !== null) continue;
    const text = `${name}: two replicas differ between ${from} and ${to}`;
    throw new InvariantViolation("I20", `${text} (${expected}, ${found})`);
  }
}

const readBytes = 1_048_576;
const unpack = { compression: nodeCompression, bytesMax: decompressedBytesMax };

interface OffsetRange {
  readonly from: Offset;
  readonly to: Offset;
}

/**
 * FNV-1a over whole batches, and their size: replicas may hand them out in other portions. Null:
 * the log does not hold all that (any more).
 */
async function digestOf(log: PartitionLog, range: OffsetRange): Promise<string | null> {
  let hash = 0x811c9dc5;
  let sizeBytes = 0;
  const isWhole = await readEach(log, range, (run) => {
    sizeBytes += run.length;
    for (const byte of run) hash = Math.imul(hash ^ byte, 0x01000193);
  });
  return isWhole ? `${(hash >>> 0).toString(16)} of ${sizeBytes} bytes` : null;
}

/** I44: each replica is cleaned by its own broker, and only the last value of a key is in all. */
async function lastValuesOf(log: PartitionLog, range: OffsetRange): Promise<string | null> {
  const last = new Map<string, string>();
  const { sizeBytes } = log;
  const isWhole = await readEach(log, range, (run) => {
    for (const batch of iterateBatches(run)) {
      const { leaderEpoch } = batch.header;
      for (const record of iterateRecords(recordBytesOf(run, batch, unpack), batch.header)) {
        const key = record.key?.join() ?? "";
        last.delete(key);
        if (record.value === null) continue; // a tombstone may be gone in one of them
        last.set(key, `${record.offset} of ${leaderEpoch}: ${record.value.join()}`);
      }
    }
  });
  // A cleaner that overtakes the reader takes the tombstone of a value that it has read.
  if (log.sizeBytes !== sizeBytes) return lastValuesOf(log, range);
  return isWhole ? JSON.stringify([...last]) : null;
}

/** False: the log does not hold all that (any more). */
async function readEach(
  log: PartitionLog,
  { from, to }: OffsetRange,
  onRun: (run: Uint8Array) => void,
): Promise<boolean> {
  let offset = from;
  while (offset < to) {
    if (offset < log.logStart || offset >= log.logEnd) return false;
    const end = Math.min(to, log.logEnd);
    const { runs, nextOffset } = await log.read({ offset, bytesMax: readBytes, end });
    if (nextOffset <= offset) return false;
    for (const run of runs) onRun(run);
    offset = nextOffset;
  }
  return true;
}
