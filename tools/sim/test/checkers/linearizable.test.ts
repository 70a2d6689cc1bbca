import { Prng, randomBelow } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  linearizable,
  linearizableByKey,
  type Model,
  type Operation,
} from "../../src/checkers/metadata/linearizable.ts";
import {
  type RegisterResponse,
  type RegisterCall,
  registerModel,
  type RegisterOperation,
} from "./register-model.ts";
import {
  type TopicResponse,
  type TopicCall,
  topicModel,
  type TopicOperation,
} from "../../src/checkers/metadata/topic-model.ts";

// Parses a history. "w1 0-5" writes 1 between the times 0 and 5, "r1 0-5" reads 1, and "r- 0-5"
// reads no value. An end time of "?" means that the response was lost.
function registers(text: string): RegisterOperation[] {
  return text.split(", ").map((each) => {
    const [what = "", times = ""] = each.split(" ");
    const [from, to] = times.split("-");
    const value = what.slice(1) === "-" ? null : what.slice(1);
    const call: RegisterCall =
      what[0] === "w" ? { kind: "write", key: "k", value } : { kind: "read", key: "k" };
    const returned = to === "?" ? null : { at: Number(to), response: value };
    return { call, calledAt: Number(from), returned };
  });
}

function check(what: string, history: string, verdict: "yes" | "no"): void {
  test(what, () => {
    expect(linearizable(registerModel, registers(history)).verdict).toBe(verdict);
  });
}

describe("a register", () => {
  check("a read returns the last write", "w1 0-1, r1 2-3", "yes");
  check("a stale read is rejected (B3, B4)", "w1 0-1, w2 2-3, r1 4-5", "no");
  check("a read during a write sees either value", "w1 0-1, w2 2-9, r1 3-4, r2 5-6", "yes");
  check("the old value cannot follow the new one", "w1 0-1, w2 2-9, r2 3-4, r1 5-6", "no");
  check("an unwritten value is rejected", "w1 0-1, r2 2-3", "no");
  check("a write without a response may take effect", "w1 0-?, r1 2-3", "yes");
  check("a write without a response may have no effect", "w1 0-?, r- 2-3", "yes");
  check("a write without a response may take effect later", "w1 0-?, r- 2-3, r1 4-5", "yes");
  check("a write without a response cannot be undone", "w1 0-?, r1 2-3, r- 4-5", "no");
  check("operations that share an instant overlap", "w1 0-1, w2 2-3, r1 3-4", "yes");
  check("the initial value is empty", "r- 0-1", "yes");
});

test("the result names the operation that cannot be explained", () => {
  const history = registers("w1 0-1, w2 2-3, r1 4-5, r2 6-7");
  expect(linearizable(registerModel, history)).toEqual({ verdict: "no", stuckAt: history[2] });
});

test("the search gives up at its cap", () => {
  const writes = Array.from({ length: 20 }, (_, i) => `w${i} 0-9`).join(", ");
  const history = registers(`${writes}, rx 20-21`);
  expect(linearizable(registerModel, history, 100)).toEqual({ verdict: "unknown", visited: 100 });
});

test("each key is checked separately", () => {
  const calls = registers("w1 0-1, r1 2-3").concat(
    registers("w1 0-1, r2 2-3").map(({ call, ...rest }) => ({
      ...rest,
      call: { ...call, key: "other" },
    })),
  );
  const found = [...linearizableByKey(registerModel, calls, ({ key }) => key)];
  expect(found.map(({ key, verdict }) => [key, verdict])).toEqual([
    ["k", "yes"],
    ["other", "no"],
  ]);
});

describe("a topic", () => {
  function run(...steps: readonly (readonly [object, TopicResponse | null])[]): string {
    const history = steps.map(([call, response], i): TopicOperation => {
      const returned = response === null ? null : { at: 2 * i + 1, response };
      return { call: { name: "t", ...call } as TopicCall, calledAt: 2 * i, returned };
    });
    return linearizable(topicModel, history).verdict;
  }

  const done = (topicId: string | null = null): TopicResponse => ({ kind: "done", topicId });
  const seen = (
    topicId: string,
    partitions: number,
    configs: readonly (readonly [string, string])[] = [],
  ): TopicResponse => ({
    kind: "described",
    topic: { topicId, partitions, configs: new Map(configs) },
  });
  const create = { kind: "create", partitions: 1 };
  const remove = { kind: "delete" };
  const describeIt = { kind: "describe" };

  test("can be created, grown, configured, deleted and recreated", () => {
    expect(
      run(
        [describeIt, { kind: "absent" }],
        [create, done("a")],
        [create, { kind: "exists" }],
        [{ kind: "grow", count: 3 }, done()],
        [{ kind: "grow", count: 2 }, { kind: "notMore" }],
        [{ kind: "configure", configs: { x: "1" } }, done()],
        [describeIt, seen("a", 3, [["x", "1"]])],
        [{ kind: "configure", configs: { x: null } }, done()],
        [remove, done("a")],
        [remove, { kind: "absent" }],
        [create, done("b")],
        [describeIt, seen("b", 1)],
      ),
    ).toBe("yes");
  });

  const broken: Record<string, readonly (readonly [object, TopicResponse | null])[]> = {
    "a topic is created twice": [
      [create, done("a")],
      [create, done("b")],
    ],
    "a deleted topic is described (B3)": [
      [create, done("a")],
      [remove, done()],
      [describeIt, seen("a", 1)],
    ],
    "the id differs from that of the creation": [
      [create, done("a")],
      [describeIt, seen("b", 1)],
    ],
    "added partitions are lost": [
      [create, done("a")],
      [{ kind: "grow", count: 3 }, done()],
      [describeIt, seen("a", 1)],
    ],
    "a setting outlives its topic": [
      [create, done("a")],
      [{ kind: "configure", configs: { x: "1" } }, done()],
      [remove, done()],
      [create, done("b")],
      [describeIt, seen("b", 1, [["x", "1"]])],
    ],
    "a topic has two ids after a lost response": [
      [create, null],
      [describeIt, seen("a", 1)],
      [describeIt, seen("b", 1)],
    ],
  };
  test.each(Object.entries(broken))("is not linearizable if %s", (_, steps) => {
    expect(run(...steps)).toBe("no");
  });

  test("may have any id if the response to its creation was lost", () => {
    expect(run([create, null], [describeIt, seen("a", 1)], [remove, done("a")])).toBe("yes");
  });
});

describe("properties", () => {
  const seeds = fc.nat();

  test("a sequential history is accepted even with operations stretched to overlap", async () => {
    await fc.assert(
      fc.property(seeds, fc.integer({ min: 1, max: 40 }), (seed, count) => {
        const history = stretched(new Prng(seed), count);
        expect(linearizable(registerModel, history).verdict).toBe("yes");
      }),
      { numRuns: 300 },
    );
  });

  test("a value that was never written is always rejected", async () => {
    await fc.assert(
      fc.property(seeds, fc.integer({ min: 1, max: 20 }), (seed, count) => {
        const rng = new Prng(seed);
        const history = stretched(rng, count);
        const at = randomBelow(rng, history.length);
        const read: RegisterOperation = {
          call: { kind: "read", key: "k" },
          calledAt: 10 * at,
          returned: { at: 10 * at + 5, response: "from nowhere" },
        };
        expect(linearizable(registerModel, history.toSpliced(at, 0, read)).verdict).toBe("no");
      }),
      { numRuns: 200 },
    );
  });

  test("the verdict on small histories matches a brute-force search", async () => {
    const verdicts = { yes: 0, no: 0 };
    await fc.assert(
      fc.property(seeds, fc.integer({ min: 1, max: 6 }), (seed, count) => {
        const history = randomHistory(new Prng(seed), count);
        const expected = tryEveryOrder(registerModel, history) ? "yes" : "no";
        verdicts[expected]++;
        expect(linearizable(registerModel, history).verdict).toBe(expected);
      }),
      { numRuns: 2_000 },
    );
    expect(Math.min(verdicts.yes, verdicts.no)).toBeGreaterThan(300);
  });
});

/** Operation i takes effect at time 10 * i, and its call and return are spread around that. */
function stretched(rng: Prng, count: number): RegisterOperation[] {
  let value: string | null = null;
  return Array.from({ length: count }, (_, i): RegisterOperation => {
    const isWrite = randomBelow(rng, 2) === 0;
    if (isWrite) value = String(randomBelow(rng, 3));
    const call: RegisterCall = isWrite
      ? { kind: "write", key: "k", value }
      : { kind: "read", key: "k" };
    const calledAt = 10 * i - randomBelow(rng, 40);
    const isLost = isWrite && randomBelow(rng, 6) === 0;
    const at = 10 * i + randomBelow(rng, 40);
    return { call, calledAt, returned: isLost ? null : { at, response: value } };
  });
}

function randomHistory(rng: Prng, count: number): RegisterOperation[] {
  return Array.from({ length: count }, (): RegisterOperation => {
    const value = String(randomBelow(rng, 2));
    const isWrite = randomBelow(rng, 2) === 0;
    const call: RegisterCall = isWrite
      ? { kind: "write", key: "k", value }
      : { kind: "read", key: "k" };
    const calledAt = randomBelow(rng, 12);
    const at = calledAt + randomBelow(rng, 6);
    const isLost = randomBelow(rng, 5) === 0;
    return { call, calledAt, returned: isLost ? null : { at, response: value } };
  });
}

/** Tries all orders of all subsets that contain every operation with a response. */
function tryEveryOrder(
  model: Model<string | null, RegisterCall, RegisterResponse>,
  history: readonly RegisterOperation[],
): boolean {
  const extend = (state: string | null, rest: readonly RegisterOperation[]): boolean => {
    if (rest.every(({ returned }) => returned === null)) return true;
    return rest.some((operation, i) => {
      const mayBeNext = rest.every((other) => !isBefore(other, operation));
      if (!mayBeNext) return false;
      const next = model.step(state, operation.call, operation.returned?.response);
      return next !== undefined && extend(next, rest.toSpliced(i, 1));
    });
  };
  return extend(model.initial, history);
}

function isBefore<C, A>(a: Operation<C, A>, b: Operation<C, A>): boolean {
  return a.returned !== null && a.returned.at < b.calledAt;
}
