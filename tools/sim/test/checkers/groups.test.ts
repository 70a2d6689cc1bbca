import { describe, expect, test } from "vitest";
import { Commits } from "../../src/checkers/groups/commits.ts";
import { Ownership } from "../../src/checkers/groups/ownership.ts";

describe("GroupOwnsPartitionOnce", () => {
  const owner = (name: string, generation: number, lastContactMs = 0) => {
    return { name, generation, lastContactMs, timeoutMsMin: 100 };
  };

  test("a partition that its owner has let go of is free", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1), 0);
    ownership.released("flights-0", "a");
    ownership.assigned("flights-0", owner("b", 2), 10);
    expect([...ownership.owned]).toEqual([["flights-0", "b"]]);
  });

  test("so is that of an owner who was silent for too long", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1, 50), 50);
    expect(() => ownership.assigned("flights-0", owner("b", 2), 149)).toThrow("I39");
    ownership.assigned("flights-1", owner("a", 1, 50), 50);
    ownership.assigned("flights-1", owner("b", 2), 150);
  });

  test("an answer of an earlier generation is excused only when it took a whole session", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("b", 2, 140), 150);
    ownership.assigned("flights-0", owner("a", 1, 50), 150);
    expect([...ownership.owned]).toEqual([["flights-0", "b"]]);
    expect(() => ownership.assigned("flights-0", owner("a", 1, 51), 150)).toThrow("I39");
  });

  test("nobody has it after somebody else in one generation", () => {
    const ownership = new Ownership("readers");
    ownership.assigned("flights-0", owner("a", 1), 0);
    ownership.released("flights-0", "a");
    expect(() => ownership.assigned("flights-0", owner("b", 1), 10)).toThrow("in generation 1");
  });
});

describe("OffsetsNeverRegress", () => {
  /** Commits at 0, 10, 20, ...; each is answered 5 ms later, as the letters say. */
  const history = (ends: string) => {
    const commits = new Commits();
    for (const [i, end] of ends.split("").entries()) {
      const offset = commits.begin(i * 10);
      if (end === "+") commits.acknowledged(offset, i * 10 + 5);
      if (end === "-") commits.refused(offset, i * 10 + 5);
    }
    return commits;
  };

  /** Somebody is told an offset after all of them have ended. */
  const check = (ends: string, offset: number | null) => {
    const commits = history(ends);
    commits.fetched(offset, { requestedMs: 100, respondedMs: 105 });
    commits.check("flights-0");
  };

  test.each([
    { what: "the last one", ends: "++", offset: 2 },
    { what: "nothing, when there was nothing", ends: "", offset: null },
    { what: "nothing, when nobody knows", ends: "?", offset: null },
    { what: "what nobody knows the end of", ends: "?", offset: 1 },
    { what: "what may have come late", ends: "?+", offset: 1 },
  ])("may be told: $what", ({ ends, offset }) => check(ends, offset));

  test.each([
    { what: "an earlier one", ends: "++", offset: 1 },
    { what: "nothing, though something was acknowledged", ends: "+", offset: null },
    { what: "what was refused", ends: "+-", offset: 2 },
    { what: "what nobody has committed", ends: "+", offset: 7 },
  ])("may not: $what", ({ ends, offset }) => expect(() => check(ends, offset)).toThrow("I41"));

  test("a commit that was under way may be seen, or not", () => {
    const commits = history("++");
    commits.fetched(1, { requestedMs: 12, respondedMs: 14 });
    commits.fetched(2, { requestedMs: 12, respondedMs: 14 });
    commits.check("flights-0");
  });
});
