import type { Steps } from "@sordini/base";
import { DiskLimits, isPreventedByRack, keepsTopicEven } from "./constraints.ts";
import {
  type Broker,
  type Layout,
  type Partition,
  type ReplicaMove,
  replicasOf,
} from "./layout.ts";

// The goals that even out the number of replicas on the brokers.

/** Evens out the replicas of each topic. */
export function* evenOutTopics(layout: Layout): Steps<void> {
  const limits = new DiskLimits(layout);
  for (const topic of layout.topics) {
    const { replicaCounts } = topic;
    if (layout.shouldYield(replicaCounts?.size)) yield;
    // Most topics of a large cluster are small, and need no visit to every broker.
    if (replicaCounts === null || Math.max(...replicaCounts.values()) < 2) continue;
    yield* evenOut(layout, limits, {
      name: "replicas of this topic",
      partitions: topic.partitions,
      countOn: (broker) => replicasOf(topic, broker),
      allows: (move) => limits.allows(move),
    });
  }
}

/** Evens out the total number of replicas, without making any topic less even. */
export function evenOutTotals(layout: Layout): Steps<void> {
  const limits = new DiskLimits(layout);
  return evenOut(layout, limits, {
    name: "replicas",
    partitions: layout.partitions,
    countOn: (broker) => broker.replicaCount,
    allows: (move) => limits.allows(move) && keepsTopicEven(move),
  });
}

/** A set of replicas to even out. */
interface ReplicaSet {
  /** What the reason of a move calls these replicas. */
  readonly name: string;
  readonly partitions: readonly Partition[];
  readonly countOn: (broker: Broker) => number;
  readonly allows: (move: ReplicaMove) => boolean;
}

/** One broker's part of a replica set. */
interface Share {
  readonly broker: Broker;
  count: number;
  readonly movable: Partition[];
  /** Where the next search in `movable` starts, so that it skips what was just rejected. */
  cursor: number;
  /** The brokers that can take nothing in `movable`. */
  rejectedBy: Set<Broker> | null;
}

/**
 * Moves one replica at a time from the broker with the most to the broker with the fewest that can
 * take it. That order needs the fewest moves.
 */
function* evenOut(layout: Layout, limits: DiskLimits, set: ReplicaSet): Steps<void> {
  const counts = layout.available.map(set.countOn);
  if (layout.shouldYield(counts.length)) yield;
  if (Math.max(...counts) - Math.min(...counts) < 2) return;
  const shares = yield* sharesOf(layout, set);
  for (let from = shares.at(-1); from !== undefined; from = shares.at(-1)) {
    const to = emptiestFor(from, shares, limits);
    if (to === undefined) {
      shares.pop();
      continue;
    }
    const [source, target] = [from.broker, to.broker];
    const { partition, isRackAllowed } = takeFrom(from, target, set);
    if (layout.shouldYield(partition === undefined ? from.movable.length : moveCost)) yield;
    if (partition === undefined) {
      // If the target's rack prevents every move, the rest of that rack need not be tried.
      const rejecting = isRackAllowed ? [target] : (layout.racks.get(target.rack) ?? []);
      from.rejectedBy ??= new Set();
      for (const broker of rejecting) from.rejectedBy.add(broker);
      continue;
    }
    const reason =
      `Broker ${target.brokerId} has fewer ${set.name} than broker ${source.brokerId} ` +
      `(${to.count} versus ${from.count})`;
    layout.move({ partition, source, target }, reason);
    to.movable.push(partition);
    shares.pop();
    shares.splice(shares.indexOf(to), 1);
    from.count -= 1;
    to.count += 1;
    insertSorted(shares, from);
    insertSorted(shares, to);
  }
}

/** A move takes about as long as visiting this many partitions. */
const moveCost = 10;

/** Returns a share for each available broker, sorted from the smallest to the largest. */
function* sharesOf(layout: Layout, { partitions, countOn }: ReplicaSet): Steps<Share[]> {
  const shares = new Map<Broker, Share>();
  for (const broker of layout.available) {
    const count = countOn(broker);
    shares.set(broker, { broker, count, movable: [], cursor: 0, rejectedBy: null });
  }
  for (const partition of partitions) {
    if (layout.shouldYield()) yield;
    if (!partition.isMovable) continue;
    for (const broker of partition.replicas) shares.get(broker)?.movable.push(partition);
  }
  return [...shares.values()].sort(compareShares);
}

/** Ties are broken by the total, so that evening out the topics also evens out the totals. */
function compareShares(a: Share, b: Share): number {
  return a.count - b.count || a.broker.replicaCount - b.broker.replicaCount;
}

function insertSorted(shares: Share[], share: Share): void {
  let low = 0;
  let high = shares.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compareShares(shares[middle] as Share, share) <= 0) low = middle + 1;
    else high = middle;
  }
  shares.splice(low, 0, share);
}

function emptiestFor(from: Share, shares: readonly Share[], limits: DiskLimits): Share | undefined {
  for (const share of shares) {
    if (from.count - share.count < 2) break;
    if (from.rejectedBy?.has(share.broker) !== true && limits.accepts(share.broker, 0)) {
      return share;
    }
  }
  return undefined;
}

/** Removes and returns the next partition that may move to the target, if there is one. */
function takeFrom(
  share: Share,
  target: Broker,
  { allows }: ReplicaSet,
): { readonly partition?: Partition; readonly isRackAllowed: boolean } {
  const { movable, broker: source } = share;
  let isRackAllowed = false;
  for (let step = 0; step < movable.length; step++) {
    const index = (share.cursor + step) % movable.length;
    const partition = movable[index] as Partition;
    const move = { partition, source, target };
    if (isPreventedByRack(move)) continue;
    isRackAllowed = true;
    if (!allows(move)) continue;
    movable[index] = movable.at(-1) as Partition;
    movable.pop();
    share.cursor = index + 1;
    return { partition, isRackAllowed };
  }
  return { isRackAllowed };
}
