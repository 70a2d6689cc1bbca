import { partitionName } from "../../cluster/topic-partitions.ts";
import type { TopicPartition } from "../../types/topic.ts";

// The assignors of a classic group's leader. Only the leader runs one, so its result must have the
// properties that the assignor's name promises, but need not equal that of another client.

export interface Subscriber {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly topics: ReadonlySet<string>;
  readonly owned: readonly TopicPartition[];
  /** The generation in which the member had `owned`, or -1 if that is unknown. */
  readonly generation: number;
}

export interface GroupAssignment {
  readonly portions: ReadonlyMap<Subscriber, readonly TopicPartition[]>;
  /** False if partitions stay unassigned until their owners have released them (KIP-429). */
  readonly isComplete: boolean;
}

interface Topic {
  readonly partitions: readonly TopicPartition[];
  /** Never empty. */
  readonly subscribers: readonly Subscriber[];
}

type Owners = Map<TopicPartition, Subscriber>;

export const cooperativeSticky = "cooperative-sticky";
/** In order of preference. The last two are the names that Java and kafkajs give round robin. */
export const assignorNames = [cooperativeSticky, "range", "roundrobin", "RoundRobinAssigner"];

/** Distributes the members' topics with one of `assignorNames`. */
export function assign(
  assignor: string,
  members: readonly Subscriber[],
  partitionCountOf: (topic: string) => number,
): GroupAssignment {
  // The instance id lets a static member keep its position across a restart.
  const keyOf = ({ instanceId, memberId }: Subscriber) => instanceId ?? memberId;
  const ordered = members.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const topics = [...new Set(members.flatMap((each) => [...each.topics]))].sort().map((topic) => ({
    partitions: Array.from({ length: partitionCountOf(topic) }, (_, partition) => ({
      topic,
      partition,
    })),
    subscribers: ordered.filter((member) => member.topics.has(topic)),
  }));
  const previous = previousOwners(assignor === cooperativeSticky ? ordered : []);
  // Without previous owners, the sticky assignor deals the partitions out in round-robin order.
  const owners = assignor === "range" ? range(topics) : sticky(topics, previous);
  const portions = new Map(members.map((member) => [member, [] as TopicPartition[]]));
  let isComplete = true;
  for (const [partition, owner] of owners) {
    const isFree = (previous.get(partitionName(partition)) ?? owner) === owner;
    if (isFree) portions.get(owner)?.push(partition);
    else isComplete = false;
  }
  return { portions, isComplete };
}

/** If several members report that they own a partition, the latest generation counts. */
function previousOwners(members: readonly Subscriber[]): ReadonlyMap<string, Subscriber> {
  return new Map(
    members
      .toSorted((a, b) => a.generation - b.generation)
      .flatMap((member) => member.owned.map((each) => [partitionName(each), member] as const)),
  );
}

function range(topics: readonly Topic[]): Owners {
  const owners: Owners = new Map();
  for (const { partitions, subscribers } of topics) {
    const left = [...partitions];
    for (const [index, member] of subscribers.entries()) {
      const count = Math.ceil(left.length / (subscribers.length - index));
      for (const partition of left.splice(0, count)) owners.set(partition, member);
    }
  }
  return owners;
}

/** Moves a partition only if its owner has at least two more than another of its subscribers. */
function sticky(topics: readonly Topic[], previous: ReadonlyMap<string, Subscriber>): Owners {
  const owners: Owners = new Map();
  const loads = new Map<Subscriber, number>();
  const loadOf = (member: Subscriber) => loads.get(member) ?? 0;
  const leastLoaded = (members: readonly Subscriber[]) =>
    members.reduce((least, member) => (loadOf(member) < loadOf(least) ? member : least));
  const give = (partition: TopicPartition, member: Subscriber): void => {
    const before = owners.get(partition);
    if (before !== undefined) loads.set(before, loadOf(before) - 1);
    loads.set(member, loadOf(member) + 1);
    owners.set(partition, member);
  };
  // The partitions with the fewest subscribers are placed first.
  const all = topics
    .toSorted((a, b) => a.subscribers.length - b.subscribers.length)
    .flatMap(({ partitions, subscribers }) =>
      partitions.map((each) => [each, subscribers] as const),
    );
  for (const [partition] of all) {
    const owner = previous.get(partitionName(partition));
    if (owner?.topics.has(partition.topic)) give(partition, owner);
  }
  const free = all.filter(([partition]) => !owners.has(partition));
  const kept = all.filter(([partition]) => owners.has(partition));
  for (const [partition, subscribers] of free) give(partition, leastLoaded(subscribers));
  // Each move lowers the sum of the squared loads, so the loop ends.
  const moveFromMembersAbove = (load: number): void => {
    for (let hasMoved = true; hasMoved;) {
      hasMoved = false;
      for (const [partition, subscribers] of [...free, ...kept]) {
        const ownerLoad = loadOf(owners.get(partition) as Subscriber);
        if (ownerLoad <= load || ownerLoad - loadOf(leastLoaded(subscribers)) < 2) continue;
        give(partition, leastLoaded(subscribers));
        hasMoved = true;
      }
    }
  };
  // Members above the average give first, so that none gives a partition and then needs another.
  const average = all.length / new Set(topics.flatMap(({ subscribers }) => subscribers)).size;
  for (const load of [Math.ceil(average), 0]) moveFromMembersAbove(load);
  return owners;
}
