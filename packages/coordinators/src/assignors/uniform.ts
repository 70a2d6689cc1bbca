import type { TopicId } from "@sordini/base";
import { type Assignment, assignmentOf } from "../assignment.ts";
import type { AssignorInput, AssignorMember, AssignorTopic, Targets } from "./assignor.ts";

/** A member while the partitions are shared out. */
interface Share {
  readonly member: AssignorMember;
  readonly partitions: Map<TopicId, number[]>;
  size: number;
}

/**
 * Everybody gets as many partitions as everybody else, and keeps those that he has: what does not
 * have to move stays. Of partitions that have to, a member gets rather those that have a replica in
 * its rack. Where members subscribe to different topics the shares are as even as single moves can
 * make them.
 */
export function uniform({ members, topics }: AssignorInput): Targets {
  const shares = members.map((member) => shareOf(member, topics));
  const readers = new Map(
    [...topics.keys()].map((topicId) => {
      return [topicId, shares.filter(({ member }) => member.topics.has(topicId))];
    }),
  );
  for (const [topicId, topic] of topics) {
    const ofTopic = readers.get(topicId) ?? [];
    const taken = new Set(ofTopic.flatMap(({ partitions }) => partitions.get(topicId) ?? []));
    const all = Array.from({ length: topic.partitions }, (_, partition) => partition);
    const free = all.filter((partition) => !taken.has(partition));
    if (ofTopic.length > 0) handOut(ofTopic, { topicId, topic, free });
  }
  for (let hasMoved = true; hasMoved; ) {
    hasMoved = false;
    for (const [topicId, topic] of topics) {
      if (level(readers.get(topicId) ?? [], topicId, topic)) hasMoved = true;
    }
  }
  return new Map(shares.map(({ member, partitions }) => [member.memberId, finished(partitions)]));
}

/** With what is left of the member's part now that topics and subscriptions have changed. */
function shareOf(member: AssignorMember, topics: AssignorInput["topics"]): Share {
  const partitions: Share["partitions"] = new Map();
  let size = 0;
  for (const [topicId, numbers] of member.target) {
    const end = member.topics.has(topicId) ? (topics.get(topicId)?.partitions ?? 0) : 0;
    const kept = numbers.filter((partition) => partition < end);
    partitions.set(topicId, kept);
    size += kept.length;
  }
  return { member, partitions, size };
}

function finished(partitions: Share["partitions"]): Assignment {
  return assignmentOf(
    [...partitions].map(([topicId, numbers]) => ({ topicId, partitions: numbers })),
  );
}

interface FreePartitions {
  readonly topicId: TopicId;
  readonly topic: AssignorTopic;
  readonly free: readonly number[];
}

/** Free partitions of one topic go to whoever has the least, and among those into their racks. */
function handOut(readers: readonly Share[], { topicId, topic, free }: FreePartitions): void {
  const places = new Map<string | null, Share[]>();
  for (const share of placesFor(readers, free.length)) {
    const { rack } = share.member;
    const inRack = places.get(rack);
    if (inRack === undefined) places.set(rack, [share]);
    else inRack.push(share);
  }
  const far: number[] = [];
  for (const partition of free) {
    const near = topic.racksOf(partition).find((rack) => (places.get(rack)?.length ?? 0) > 0);
    if (near === undefined) far.push(partition);
    else give(places.get(near)?.shift() as Share, topicId, partition);
  }
  for (const [i, share] of [...places.values()].flat().entries()) {
    give(share, topicId, far[i] as number);
  }
}

/** Who gets the next `count` partitions, so that the shares level up from below. */
function placesFor(readers: readonly Share[], count: number): Share[] {
  const line = readers.toSorted((a, b) => a.size - b.size);
  const sizes = line.map(({ size }) => size);
  const places: Share[] = [];
  for (let i = 0; places.length < count; ) {
    places.push(line[i] as Share);
    const size = (sizes[i] as number) + 1;
    sizes[i] = size;
    // Those before the next one are level with each other, and may have passed it.
    i = size > (sizes[i + 1] ?? Number.POSITIVE_INFINITY) ? i + 1 : 0;
  }
  return places;
}

function give(share: Share, topicId: TopicId, partition: number): void {
  const partitions = share.partitions.get(topicId);
  if (partitions === undefined) share.partitions.set(topicId, [partition]);
  else partitions.push(partition);
  share.size += 1;
}

/** Moves partitions of one topic from the largest shares to the smallest. True: some moved. */
function level(readers: readonly Share[], topicId: TopicId, topic: AssignorTopic): boolean {
  const small = readers.toSorted((a, b) => a.size - b.size);
  const large = small.filter((share) => heldBy(share, topicId).length > 0).reverse();
  // Once for each giver: members join one at a time, so that mostly there is one taker.
  const sorted = new Set<Share>();
  let [to, from, moves] = [0, 0, 0];
  for (;;) {
    const [taker, giver] = [small[to], large[from]];
    if (taker === undefined || giver === undefined || giver.size - taker.size < 2) return moves > 0;
    const held = heldBy(giver, topicId);
    if (!sorted.has(giver)) sortByGain(held, topic, { giver, taker });
    sorted.add(giver);
    give(taker, topicId, held.pop() as number);
    giver.size -= 1;
    moves += 1;
    // As in `placesFor`: whoever stands before the next one is level with his neighbours.
    to = taker.size > (small[to + 1]?.size ?? Number.POSITIVE_INFINITY) ? to + 1 : 0;
    if (held.length === 0) large.splice(from, 1);
    from = held.length > 0 && giver.size < (large[from + 1]?.size ?? 0) ? from + 1 : 0;
  }
}

/** Last come the partitions that have a replica in the taker's rack, and none in the giver's. */
function sortByGain(
  held: number[],
  topic: AssignorTopic,
  { giver, taker }: { readonly giver: Share; readonly taker: Share },
): void {
  if (giver.member.rack === taker.member.rack) return;
  const near = ({ member: { rack } }: Share, partition: number): number =>
    rack !== null && topic.racksOf(partition).includes(rack) ? 1 : 0;
  const gains = new Map(held.map((each) => [each, near(taker, each) - near(giver, each)]));
  held.sort((a, b) => (gains.get(a) as number) - (gains.get(b) as number));
}

function heldBy({ partitions }: Share, topicId: TopicId): number[] {
  return partitions.get(topicId) ?? [];
}
