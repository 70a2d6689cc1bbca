import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Assignor, AssignorInput, Targets } from "../../src/groups/assignors/assignor.ts";
import { range } from "../../src/groups/assignors/range.ts";
import { uniform } from "../../src/groups/assignors/uniform.ts";
import { keysOf, noPartitions } from "../../src/groups/index.ts";

/** Partition `i` has its replicas in racks `i` and `i + 1`, modulo three. */
function topicWith(partitions: number) {
  const racksOf = (partition: number) => [`r${partition % 3}`, `r${(partition + 1) % 3}`];
  return { partitions, racksOf };
}

interface Group {
  /** The partition counts of topics "0", "1" and so on. */
  readonly topics: readonly number[];
  /** The topics that each member subscribes to. */
  readonly members: readonly (readonly string[])[];
}

function inputOf({ topics, members }: Group, before: Targets = new Map()): AssignorInput {
  return {
    topics: new Map(topics.map((partitions, topic) => [String(topic), topicWith(partitions)])),
    members: members.map((wanted, i) => ({
      memberId: `m${i}`,
      instanceId: null,
      rack: `r${i % 3}`,
      topics: new Set(wanted.filter((topic) => Number(topic) < topics.length)),
      target: before.get(`m${i}`) ?? noPartitions,
      preferred: noPartitions,
    })),
  };
}

const topics = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 4 });
const wanted = fc.uniqueArray(fc.constantFrom("0", "1", "2", "3"), { minLength: 1 });
const group = fc.record({ topics, members: fc.array(wanted, { minLength: 1, maxLength: 6 }) });
const all = ["0", "1", "2", "3"];
const uniformGroup = fc.record({
  topics,
  members: fc.array(fc.constant(all), { minLength: 1, maxLength: 6 }),
});

function partitionsOf(targets: Targets): readonly string[] {
  return [...targets.values()].flatMap(keysOf).toSorted();
}

/** Counts the partitions whose owner changed. */
function moved(before: Targets, after: Targets): number {
  const kept = [...after].flatMap(([memberId, target]) => {
    const had = new Set(keysOf(before.get(memberId) ?? noPartitions));
    return keysOf(target).filter((key) => had.has(key));
  });
  return partitionsOf(after).length - kept.length;
}

const both: readonly (readonly [string, Assignor])[] = [
  ["uniform", uniform],
  ["range", range],
];

describe.each(both)("%s", (_, assign) => {
  test("assigns every subscribed partition to exactly one subscriber", async () => {
    const property = fc.property(group, group, (earlier, later) => {
      const input = inputOf(later, assign(inputOf(earlier)));
      const targets = assign(input);
      const expected = [...input.topics].flatMap(([topicId, { partitions }]) => {
        const isWanted = input.members.some((member) => member.topics.has(topicId));
        return isWanted ? Array.from({ length: partitions }, (__, p) => `${topicId}:${p}`) : [];
      });
      expect(partitionsOf(targets)).toEqual(expected.toSorted());
      for (const { memberId, topics: subscribed } of input.members) {
        const given = [...(targets.get(memberId)?.keys() ?? [])];
        expect(given.filter((topicId) => !subscribed.has(topicId))).toEqual([]);
      }
    });
    await fc.assert(property, { numRuns: 100 });
  });

  test("gives members that join one by one the partitions in their racks", () => {
    const topic = { partitions: 6, racksOf: (partition: number) => [`r${partition % 3}`] };
    let targets: Targets = new Map();
    for (const length of [1, 2, 3]) {
      const input = inputOf({ topics: [6], members: Array.from({ length }, () => ["0"]) }, targets);
      targets = assign({ ...input, topics: new Map([["0", topic]]) });
    }
    const shown = [...targets.values()].map((target) => target.get("0")?.join());
    expect(shown).toEqual(["0,3", "1,4", "2,5"]);
  });

  test("moves nothing when the input does not change", async () => {
    const property = fc.property(group, (same) => {
      const before = assign(inputOf(same));
      expect(assign(inputOf(same, before))).toEqual(before);
    });
    await fc.assert(property, { numRuns: 100 });
  });
});

describe("uniform", () => {
  test("balances members with equal subscriptions and moves few partitions", async () => {
    const property = fc.property(uniformGroup, uniformGroup, (earlier, later) => {
      const before = uniform(inputOf(earlier));
      const after = uniform(inputOf(later, before));
      const sizes = [...after.values()].map((target) => keysOf(target).length);
      const [least, most] = [Math.min(...sizes), Math.max(...sizes)];
      expect(most - least).toBeLessThanOrEqual(1);
      const kept = inputOf(later, before).members.map(({ target, topics: present }) => {
        const stays = (key: string) => {
          const [topicId = "", partition] = key.split(":");
          return present.has(topicId) && Number(partition) < (later.topics[Number(topicId)] ?? 0);
        };
        return Math.min(keysOf(target).filter(stays).length, most);
      });
      // Allow one extra move for each member, since a member may get one partition more.
      const total = partitionsOf(after).length;
      const unavoidable = total - kept.reduce((a, b) => a + b, 0);
      expect(moved(before, after)).toBeLessThanOrEqual(unavoidable + later.members.length);
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test("prefers replicas in the member's rack", () => {
    const targets = uniform(inputOf({ topics: [6], members: [["0"], ["0"], ["0"]] }));
    const shown = [...targets].map(([memberId, target]) => `${memberId} ${keysOf(target).join()}`);
    // Partition 1 is in racks r1 and r2, so it goes to m1 or m2.
    expect(shown).toEqual(["m0 0:0,0:3", "m1 0:1,0:4", "m2 0:2,0:5"]);
  });
});

test("range gives a member the same partition numbers of co-partitioned topics", () => {
  const input = inputOf({ topics: [5, 5], members: [all, all] });
  const shown = (targets: Targets) =>
    [...targets.values()].map((target) => [...target.values()].join(" "));
  const members = input.members.map((member) => ({ ...member, rack: null }));
  expect(shown(range({ ...input, members }))).toEqual(["0,1,2 0,1,2", "3,4 3,4"]);
  expect(shown(range(input))).toEqual(["0,2,3 0,2,3", "1,4 1,4"]);
});
