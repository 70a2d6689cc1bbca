import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { assignmentOf } from "../../src/groups/assignment.ts";
import type {
  AssignorInput,
  AssignorMember,
  Targets,
} from "../../src/groups/assignors/assignor.ts";
import { copartitioned } from "../../src/groups/assignors/copartitioned.ts";
import { uniform } from "../../src/groups/assignors/uniform.ts";
import { noPartitions } from "../../src/groups/index.ts";

/** Partition numbers by topic. */
type Partitions = Readonly<Record<string, readonly number[]>>;

interface MemberSpec {
  /** Default: all topics. */
  readonly topics?: readonly string[];
  readonly target?: Partitions;
  readonly preferred?: Partitions;
}

function inputOf(counts: Record<string, number>, members: readonly MemberSpec[]): AssignorInput {
  const toAssignment = (given: Partitions = {}) =>
    assignmentOf(Object.entries(given).map(([topicId, partitions]) => ({ topicId, partitions })));
  return {
    topics: new Map(
      Object.entries(counts).map(([id, partitions]) => [id, { partitions, racksOf: () => [] }]),
    ),
    members: members.map(({ topics = Object.keys(counts), target, preferred }, i) => ({
      memberId: `m${i}`,
      instanceId: null,
      rack: null,
      topics: new Set(topics),
      target: toAssignment(target),
      preferred: toAssignment(preferred),
    })),
  };
}

function after(targets: Targets, input: AssignorInput): AssignorInput {
  const members = input.members.map((member) => {
    return { ...member, target: targets.get(member.memberId) ?? noPartitions };
  });
  return { ...input, members };
}

function assign(counts: Record<string, number>, members: readonly MemberSpec[]): Partitions[] {
  return [...copartitioned(inputOf(counts, members)).values()].map(Object.fromEntries);
}

test("the members get equal portions of each class, and take turns at the remainders", () => {
  const sizes = assign({ a: 3, b: 3, c: 4, d: 5 }, [{}, {}, {}]).map((target) =>
    Object.values(target).map(({ length }) => length),
  );
  expect(sizes.map(String).sort()).toEqual(["1,1,1,2", "1,1,1,2", "1,1,2,1"]);
});

test("a member that leaves hands its unit to the member that has the state", () => {
  const members = [0, 1, 2].map((unit): MemberSpec => ({ target: { a: [unit], b: [unit] } }));
  const standby = { ...members[1], preferred: { b: [3] } };
  expect(assign({ a: 4, b: 4 }, members.with(1, standby))[1]).toEqual({ a: [1, 3], b: [1, 3] });
});

test("a member that returns gets back the units whose state it has", () => {
  const members = [{ target: { a: [0, 1, 2, 3] } }, { preferred: { a: [1, 2] } }];
  expect(assign({ a: 4 }, members)).toEqual([{ a: [0, 3] }, { a: [1, 2] }]);
});

test("only the members that subscribe to a whole class share it", () => {
  const members = [{ topics: ["a", "c"] }, { topics: ["a", "b", "c"] }];
  expect(assign({ a: 3, b: 3, c: 2 }, members)).toEqual([
    { c: [0] },
    { a: [0, 1, 2], b: [0, 1, 2], c: [1] },
  ]);
});

test("a class to which no member subscribes as a whole is split", () => {
  const members = [{ topics: ["a", "b"] }, { topics: ["a", "c"] }];
  expect(assign({ a: 2, b: 2, c: 2 }, members)).toEqual([{ a: [0, 1], b: [0, 1] }, { c: [0, 1] }]);
});

const names = ["a", "b", "c", "d"];
const counts = (max: number) =>
  fc.record(Object.fromEntries(names.map((name) => [name, fc.integer({ min: 1, max })])));
const partitions = (max: number) =>
  fc.dictionary(fc.constantFrom(...names), fc.uniqueArray(fc.nat(max), { maxLength: 3 }));

/** Groups with any subscriptions, whose previous targets another assignor has computed. */
const anyGroup = fc
  .tuple(
    counts(6),
    counts(6),
    fc.array(fc.record({ topics: fc.subarray(names), preferred: partitions(7) }), {
      minLength: 1,
      maxLength: 6,
    }),
  )
  .map(([earlier, later, members]) =>
    after(uniform(inputOf(earlier, members.slice(1))), inputOf(later, members)),
  );

test("every subscribed partition has exactly one owner, which subscribes to it", async () => {
  const property = fc.property(anyGroup, (input) => {
    const targets = copartitioned(input);
    for (const [topicId, topic] of input.topics) {
      const subscribers = input.members.filter(({ topics }) => topics.has(topicId));
      const heldBy = (members: readonly AssignorMember[]) =>
        members
          .flatMap(({ memberId }) => targets.get(memberId)?.get(topicId) ?? [])
          .sort((a, b) => a - b);
      const all = subscribers.length === 0 ? [] : [...Array(topic.partitions).keys()];
      expect([heldBy(subscribers), heldBy(input.members)]).toEqual([all, all]);
    }
  });
  await fc.assert(property, { numRuns: 65 * inject("runsFactor") });
});

test("topics with equal counts stay together if any member subscribes to all of them", async () => {
  const property = fc.property(anyGroup, (input) => {
    const targets = [...copartitioned(input).values()];
    for (const topicIds of classesOf(input).values()) {
      if (!input.members.some(({ topics }) => topicIds.every((id) => topics.has(id)))) continue;
      for (const target of targets) {
        expect(new Set(topicIds.map((id) => target.get(id)?.join())).size).toBe(1);
      }
    }
  });
  await fc.assert(property, { numRuns: 65 * inject("runsFactor") });
});

test("a second run moves nothing, whatever the members prefer by then", async () => {
  const property = fc.property(anyGroup, (input) => {
    const targets = copartitioned(input);
    const members = input.members.map((member, i) => {
      return { ...member, preferred: input.members.at(i - 1)?.preferred ?? noPartitions };
    });
    expect(copartitioned(input)).toEqual(targets);
    expect(copartitioned(after(targets, { ...input, members }))).toEqual(targets);
  });
  await fc.assert(property, { numRuns: 65 * inject("runsFactor") });
});

test("no balanced assignment moves fewer units, or as few with more preferences", async () => {
  const member = fc.record({ target: partitions(3), preferred: partitions(3) });
  const members = fc.array(member, { minLength: 1, maxLength: 3 });
  const property = fc.property(counts(4), members, (topics, specs) => {
    const input = inputOf(topics, specs);
    const targets = copartitioned(input);
    const units = unitsOf(input);
    const owners = units.map((unit) =>
      input.members.find(({ memberId }) => has(targets.get(memberId) ?? noPartitions, unit)),
    ) as AssignorMember[];
    const best = balancedOwners(input).reduce(
      (least, each) => Math.min(least, costOf(units, each)),
      Infinity,
    );
    expect(isBalanced(input, owners)).toBe(true);
    for (const ofClass of Map.groupBy(owners, (_, i) => units[i]?.topicIds).values()) {
      expect(isBalanced(input, ofClass)).toBe(true);
    }
    expect(costOf(units, owners)).toBe(best);
  });
  await fc.assert(property, { numRuns: 65 * inject("runsFactor") });
});

test("one more member in a group of 500 takes only its portion of 5,000 units", () => {
  const members = Array.from({ length: 501 }, (_, i) => ({ preferred: { a: [i, i + 1] } }));
  const topics = { a: 3_000, b: 3_000, c: 2_000 };
  const before = copartitioned(inputOf(topics, members.slice(0, -1)));
  const input = after(before, inputOf(topics, members));
  const targets = copartitioned(input);
  const gained = input.members.flatMap(({ memberId, target }) =>
    ["a", "c"].flatMap((id) =>
      (targets.get(memberId)?.get(id) ?? []).filter((unit) => !target.get(id)?.includes(unit)),
    ),
  );
  expect(gained).toHaveLength(Math.floor(5_000 / 501));
});

interface Unit {
  readonly topicIds: readonly string[];
  readonly number: number;
}

function classesOf({ topics }: AssignorInput): Map<number, string[]> {
  return Map.groupBy(topics.keys(), (id) => topics.get(id)?.partitions ?? 0);
}

function unitsOf(input: AssignorInput): readonly Unit[] {
  return [...classesOf(input)].flatMap(([length, topicIds]) =>
    Array.from({ length }, (_, number) => ({ topicIds, number })),
  );
}

function has(assignment: AssignorMember["target"], { topicIds, number }: Unit): boolean {
  return topicIds.some((id) => assignment.get(id)?.includes(number));
}

/** Enumerates the owners of all units, for every assignment that is balanced in both ways. */
function balancedOwners(input: AssignorInput): readonly AssignorMember[][] {
  const sequences = (length: number): AssignorMember[][] =>
    length === 0
      ? [[]]
      : sequences(length - 1).flatMap((head) => input.members.map((last) => [...head, last]));
  let all: AssignorMember[][] = [[]];
  for (const count of classesOf(input).keys()) {
    const ofClass = sequences(count).filter((owners) => isBalanced(input, owners));
    all = all.flatMap((head) => ofClass.map((tail) => [...head, ...tail]));
  }
  return all.filter((owners) => isBalanced(input, owners));
}

function isBalanced({ members }: AssignorInput, owners: readonly AssignorMember[]): boolean {
  const loads = members.map((member) => owners.filter((owner) => owner === member).length);
  return Math.max(...loads) - Math.min(...loads) <= 1;
}

/** Counts 100 for each unit that moves, and 1 more if its new owner does not prefer it. */
function costOf(units: readonly Unit[], owners: readonly AssignorMember[]): number {
  return units.reduce((sum, unit, i) => {
    const { target, preferred } = owners[i] as AssignorMember;
    if (has(target, unit)) return sum;
    return sum + (has(preferred, unit) ? 100 : 101);
  }, 0);
}
