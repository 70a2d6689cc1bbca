import { type CoordinatorRecord, encodeRecord } from "@sordini/coordinators";
import { describe, expect, test } from "vitest";
import { Commits } from "../../src/checkers/groups/commits.ts";
import { Incarnations } from "../../src/checkers/groups/incarnations.ts";
import { KeyOrder } from "../../src/checkers/groups/key-order.ts";
import { Ownership } from "../../src/checkers/groups/ownership.ts";
import { Processing } from "../../src/checkers/groups/processing.ts";

describe("GroupOwnsPartitionOnce", () => {
  const owner = (name: string, generation: number, lastContactMs = 0) => {
    return { name, generation, lastContactMs, timeoutMsMin: 100 };
  };

  test("a released partition may be reassigned", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1), 0);
    ownership.released("flights-0", "a");
    ownership.assigned("flights-0", owner("b", 2), 10);
    expect([...ownership.owned]).toEqual([["flights-0", "b"]]);
  });

  test("a partition may be reassigned once its owner has timed out", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1, 50), 50);
    expect(() => ownership.assigned("flights-0", owner("b", 2), 149)).toThrow("I39");
    ownership.assigned("flights-1", owner("a", 1, 50), 50);
    ownership.assigned("flights-1", owner("b", 2), 150);
  });

  test("an assignment of an earlier generation is allowed only if it took a whole session", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("b", 2, 140), 150);
    ownership.assigned("flights-0", owner("a", 1, 50), 150);
    expect([...ownership.owned]).toEqual([["flights-0", "b"]]);
    expect(() => ownership.assigned("flights-0", owner("a", 1, 51), 150)).toThrow("I39");
  });

  test("a partition never has two owners in one generation", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1), 0);
    ownership.released("flights-0", "a");
    expect(() => ownership.assigned("flights-0", owner("b", 1), 10)).toThrow("in generation 1");
  });
});

describe("a group that expires and is created again", () => {
  const start = { offset: 0, logStart: 0 };
  const former = { name: "a", incarnation: 0, epoch: 3 };

  test.each([1, 3])("I39: the new owner may commit in epoch %i of the new group", (epoch) => {
    const processing = new Processing("flights-0");
    const owner = { name: "b", incarnation: 1, epoch };
    processing.assigned(former, start);
    processing.assigned(owner, start);
    processing.committing(owner, 1)();
    processing.check();
    processing.committing(former, 1)();
    expect(() => processing.check()).toThrow("I39");
  });

  test("I41: a committed offset must not be lost with the group", () => {
    const processing = new Processing("flights-0");
    processing.assigned(former, start);
    processing.committing(former, 1)();
    processing.assigned({ name: "b", incarnation: 1, epoch: 1 }, start);
    expect(() => processing.check()).toThrow("I41");
  });

  test("a member belongs to the incarnation that it joined", () => {
    const deleted = (groupId: string): CoordinatorRecord => {
      return { kind: "consumerGroupMetadata", key: { groupId }, value: null };
    };
    const joined = (memberId: string): CoordinatorRecord => ({
      kind: "consumerGroupMemberMetadata",
      key: { groupId: "readers", memberId },
      value: {
        instanceId: null,
        rackId: null,
        clientId: "",
        clientHost: "",
        subscribedTopicNames: [],
        subscribedTopicRegex: null,
        rebalanceTimeoutMs: 0,
        serverAssignor: null,
        classicMemberMetadata: null,
      },
    });
    const records = [deleted("other"), joined("a"), deleted("readers"), joined("b")];
    const batches = records.map((record, offset) => [
      { ...encodeRecord(record), headerNames: [], offset, timestamp: 0, headers: [] },
    ]);
    const incarnations = new Incarnations("readers", () => batches.splice(0));
    expect(["a", "b"].map((id) => incarnations.of(id))).toEqual([0, 1]);
  });
});

describe("OffsetsNeverRegress", () => {
  /** Commits at 0, 10, 20 ms and so on. Each is acknowledged (+), refused (-) or unknown (?). */
  const history = (ends: string) => {
    const commits = new Commits();
    for (const [i, end] of ends.split("").entries()) {
      const offset = commits.begin(i * 10);
      if (end === "+") commits.acknowledged(offset, i * 10 + 5);
      if (end === "-") commits.refused(offset, i * 10 + 5);
    }
    return commits;
  };

  /** Checks an OffsetFetch response that follows all commits. */
  const check = (ends: string, offset: number | null) => {
    const commits = history(ends);
    commits.fetched(offset, { requestedMs: 100, respondedMs: 105 });
    commits.check("flights-0");
  };

  test.each([
    { what: "the last commit", ends: "++", offset: 2 },
    { what: "no offset if there was no commit", ends: "", offset: null },
    { what: "no offset if the outcome is unknown", ends: "?", offset: null },
    { what: "a commit with an unknown outcome", ends: "?", offset: 1 },
    { what: "a commit that may have been delayed", ends: "?+", offset: 1 },
  ])("OffsetFetch may return $what", ({ ends, offset }) => check(ends, offset));

  test.each([
    { what: "an overwritten commit", ends: "++", offset: 1 },
    { what: "no offset after an acknowledged commit", ends: "+", offset: null },
    { what: "a refused commit", ends: "+-", offset: 2 },
    { what: "an offset that was never committed", ends: "+", offset: 7 },
  ])("OffsetFetch must not return $what", ({ ends, offset }) => {
    expect(() => check(ends, offset)).toThrow("I41");
  });

  test("a commit in flight may or may not be visible", () => {
    const commits = history("++");
    commits.fetched(1, { requestedMs: 12, respondedMs: 14 });
    commits.fetched(2, { requestedMs: 12, respondedMs: 14 });
    commits.check("flights-0");
  });
});

describe("each key ends on its last record", () => {
  const checkOf = (offsets: number[], { committed = 0, logStart = 0 }) => {
    const order = new KeyOrder("flights-0");
    for (const offset of offsets) order.handled({ key: "k", offset, logStart });
    return () => order.check({ committed, logStart });
  };

  test("a repeat must reach the last record before the group commits past it", () => {
    expect(checkOf([1, 2, 1, 2], { committed: 3 })).not.toThrow();
    expect(checkOf([1, 2, 1], { committed: 2 })).not.toThrow();
    expect(checkOf([1, 2, 1], { committed: 3 })).toThrow("I151");
  });

  test("a later record does not hide an omitted one, unless that was deleted", () => {
    expect(checkOf([1, 2, 1, 5], { committed: 6 })).toThrow("I151");
    expect(checkOf([1, 2, 1, 5], { committed: 6, logStart: 3 })).not.toThrow();
  });
});
