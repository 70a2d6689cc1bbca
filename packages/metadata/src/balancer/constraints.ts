import { reservedBytes } from "../disk-usage.ts";
import { hostOf } from "../hosts.ts";
import {
  type Broker,
  type Layout,
  type Partition,
  type ReplicaMove,
  replicasOf,
} from "./layout.ts";

// The rules that keep a lower goal from undoing a higher one.

/** Counts the partition's replicas in a rack, other than `source` and those that are leaving. */
export function otherReplicasInRack(
  { replicas }: Partition,
  source: Broker,
  rack: string | null,
): number {
  let count = 0;
  for (const broker of replicas) {
    if (broker.rack === rack && broker !== source && !broker.isLeaving) count += 1;
  }
  return count;
}

/** Counts the partition's replicas on the host of `target`, as `otherReplicasInRack` does. */
export function otherReplicasOnHost(
  { replicas }: Partition,
  source: Broker,
  target: Broker,
): number {
  const host = hostOf(target);
  let count = 0;
  for (const broker of replicas) {
    if (hostOf(broker) === host && broker !== source && !broker.isLeaving) count += 1;
  }
  return count;
}

/**
 * Returns the cost of placing the replica of `source` on `target`, which may be `source` itself.
 * The cost counts the partition's other replicas on the target's host and in its rack. One replica
 * on the same host outweighs any number in the same rack. No broker in a rack has a lower cost than
 * `otherReplicasInRack` returns for that rack.
 */
export function sharingCost(partition: Partition, source: Broker, target: Broker): number {
  const hostWeight = partition.replicas.length;
  return (
    hostWeight * otherReplicasOnHost(partition, source, target) +
    otherReplicasInRack(partition, source, target.rack)
  );
}

/** Returns true if the replicas are spread over hosts and racks at least as well after the move. */
function keepsSpread({ partition, source, target }: ReplicaMove): boolean {
  return sharingCost(partition, source, target) <= sharingCost(partition, source, source);
}

/** Returns true if the target's rack alone makes the spread worse, whichever broker is chosen. */
export function isPreventedByRack({ partition, source, target }: ReplicaMove): boolean {
  if (source.rack === target.rack) return false;
  const costMin = otherReplicasInRack(partition, source, target.rack);
  return costMin > sharingCost(partition, source, source);
}

/** Returns true if the topic's replicas are spread at least as evenly after the move. */
export function keepsTopicEven({ partition: { topic }, source, target }: ReplicaMove): boolean {
  return replicasOf(topic, source) > replicasOf(topic, target);
}

/** Returns true if the bytes fit on the disk. `TargetSpace` checks again when a move starts. */
export function hasSpace({ disk, bytes }: Broker, addedBytes: number): boolean {
  if (disk === undefined) return true;
  return disk.otherBytes + bytes + addedBytes <= disk.capacityBytes - reservedBytes(disk);
}

/** Returns the planned disk use, with these bytes added. It is 0 if the disk is unknown. */
export function usedPercent({ disk, bytes }: Broker, addedBytes = 0): number {
  if (disk === undefined) return 0;
  return (100 * (disk.otherBytes + bytes + addedBytes)) / disk.capacityBytes;
}

/** The gap between the limits, which keeps a growing replica from moving back and forth. */
const marginPercent = 5;

/**
 * The disk use above which a broker gives replicas away, and the lower one up to which it accepts
 * them. Both stay above the cluster's average, because no move helps if all disks are equally full.
 * That is always the case for brokers that share a file system.
 */
export class DiskLimits {
  readonly #overfullPercent: number;

  constructor({ available, input }: Layout) {
    let usedBytes = 0;
    let capacityBytes = 0;
    for (const { disk, bytes } of available) {
      if (disk === undefined) continue;
      usedBytes += disk.otherBytes + bytes;
      capacityBytes += disk.capacityBytes;
    }
    const averagePercent = capacityBytes === 0 ? 0 : (100 * usedBytes) / capacityBytes;
    this.#overfullPercent = Math.max(input.diskPercentMax, averagePercent + 2 * marginPercent);
  }

  isOverfull(broker: Broker): boolean {
    return usedPercent(broker) > this.#overfullPercent;
  }

  accepts(broker: Broker, bytes: number): boolean {
    const limitPercent = this.#overfullPercent - marginPercent;
    return hasSpace(broker, bytes) && usedPercent(broker, bytes) <= limitPercent;
  }

  /** Returns true if the move is possible, keeps the spread and respects the disk limits. */
  allows(move: ReplicaMove): boolean {
    const { partition, target } = move;
    if (partition.replicas.includes(target)) return false;
    return keepsSpread(move) && this.accepts(target, partition.bytes);
  }
}
