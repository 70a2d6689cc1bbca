import type { TopicId } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import { assignmentOf, type TopicPartitions } from "../assignment.ts";
import type { AssignorInput, AssignorMember, AssignorTopic, Targets } from "./assignor.ts";

/**
 * Each topic by itself, in ranges: of topics with as many partitions each member gets the same
 * numbers, so that it can join their records. Static members stand in line by their instance ids,
 * and keep their numbers when they are restarted. Where racks are known, a member gets rather the
 * numbers that have a replica in its rack in all these topics (KIP-881).
 */
export function range({ members, topics }: AssignorInput): Targets {
  const line = members.toSorted((a, b) => compareText(placeOf(a), placeOf(b)));
  const parts = new Map(line.map(({ memberId }) => [memberId, [] as TopicPartitions[]]));
  for (const { readers, alike } of coPartitioned(line, topics)) {
    for (const { member, numbers } of shareOut(readers, [...alike.values()])) {
      const part = parts.get(member.memberId);
      for (const topicId of alike.keys()) part?.push({ topicId, partitions: numbers });
    }
  }
  return new Map([...parts].map(([memberId, part]) => [memberId, assignmentOf(part)]));
}

function placeOf({ instanceId, memberId }: AssignorMember): string {
  return instanceId ?? memberId;
}

/** Topics with the same readers and as many partitions. */
interface CoPartitioned {
  readonly readers: readonly AssignorMember[];
  readonly alike: Map<TopicId, AssignorTopic>;
}

function coPartitioned(
  line: readonly AssignorMember[],
  topics: AssignorInput["topics"],
): Iterable<CoPartitioned> {
  const sets = new Map<string, CoPartitioned>();
  for (const [topicId, topic] of topics) {
    const reads = line.map((member) => member.topics.has(topicId));
    const key = `${topic.partitions} ${reads.map(Number).join("")}`;
    const set = sets.get(key) ?? { readers: line.filter((_, i) => reads[i]), alike: new Map() };
    set.alike.set(topicId, topic);
    sets.set(key, set);
  }
  return sets.values();
}

/** The first readers have one more where it does not come out even. */
function shareOut(readers: readonly AssignorMember[], topics: readonly AssignorTopic[]) {
  const count = topics[0]?.partitions ?? 0;
  const shares = readers.map((member, i) => {
    const quota = Math.floor(count / readers.length) + (i < count % readers.length ? 1 : 0);
    return { member, quota, numbers: [] as number[] };
  });
  const free = new Set(Array.from({ length: count }, (_, number) => number));
  const fill = ({ quota, numbers }: (typeof shares)[number], offered: Set<number>): void => {
    for (const number of offered) {
      if (numbers.length === quota) return;
      if (free.delete(number)) numbers.push(number);
      offered.delete(number);
    }
  };
  const near = numbersByRack(free, topics);
  for (const share of shares) fill(share, near.get(share.member.rack) ?? new Set());
  for (const share of shares) fill(share, free);
  return shares;
}

/** By rack, the numbers of which every topic has a replica there. */
function numbersByRack(numbers: Iterable<number>, topics: readonly AssignorTopic[]) {
  const near = new Map<string | null, Set<number>>();
  for (const number of numbers) {
    const racks = topics.map((topic) => topic.racksOf(number));
    for (const rack of racks[0] ?? []) {
      if (!racks.every((ofTopic) => ofTopic.includes(rack))) continue;
      near.set(rack, (near.get(rack) ?? new Set<number>()).add(number));
    }
  }
  return near;
}
