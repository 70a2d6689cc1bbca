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
interface Portion {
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
  const portions = yield* portionsOf(layout, set);
  for (let from = portions.at(-1); from !== undefined; from = portions.at(-1)) {
    const to = emptiestFor(from, portions, limits);
    if (to === undefined) {
      portions.pop();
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
    portions.pop();
    portions.splice(portions.indexOf(to), 1);
    from.count -= 1;
    to.count += 1;
    insertSorted(portions, from);
    insertSorted(portions, to);
  }
}

/** A move takes about as long as visiting this many partitions. */
const moveCost = 10;

/** Returns a portion for each available broker, sorted from the smallest to the largest. */
function* portionsOf(layout: Layout, { partitions, countOn }: ReplicaSet): Steps<Portion[]> {
  const portions = new Map<Broker, Portion>();
  for (const broker of layout.available) {
    const count = countOn(broker);
    portions.set(broker, { broker, count, movable: [], cursor: 0, rejectedBy: null });
  }
  for (const partition of partitions) {
    if (layout.shouldYield()) yield;
    if (!partition.isMovable) continue;
    for (const broker of partition.replicas) portions.get(broker)?.movable.push(partition);
  }
  return [...portions.values()].sort(comparePortions);
}

/** Ties are broken by the total, so that evening out the topics also evens out the totals. */
function comparePortions(a: Portion, b: Portion): number {
  return a.count - b.count || a.broker.replicaCount - b.broker.replicaCount;
}

function insertSorted(portions: Portion[], portion: Portion): void {
  let low = 0;
  let high = portions.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (comparePortions(portions[middle] as Portion, portion) <= 0) low = middle + 1;
    else high = middle;
  }
  portions.splice(low, 0, portion);
}

function emptiestFor(
  from: Portion,
  portions: readonly Portion[],
  limits: DiskLimits,
): Portion | undefined {
  for (const portion of portions) {
    if (from.count - portion.count < 2) break;
    if (from.rejectedBy?.has(portion.broker) !== true && limits.accepts(portion.broker, 0)) {
      return portion;
    }
  }
  return undefined;
}

/** Removes and returns the next partition that may move to the target, if there is one. */
function takeFrom(
  portion: Portion,
  target: Broker,
  { allows }: ReplicaSet,
): { readonly partition?: Partition; readonly isRackAllowed: boolean } {
  const { movable, broker: source } = portion;
  let isRackAllowed = false;
  for (let step = 0; step < movable.length; step++) {
    const index = (portion.cursor + step) % movable.length;
    const partition = movable[index] as Partition;
    const move = { partition, source, target };
    if (isPreventedByRack(move)) continue;
    isRackAllowed = true;
    if (!allows(move)) continue;
    movable[index] = movable.at(-1) as Partition;
    movable.pop();
    portion.cursor = index + 1;
    return { partition, isRackAllowed };
  }
  return { isRackAllowed };
}
