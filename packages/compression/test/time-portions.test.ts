import { expect, test } from "vitest";
import { addJob, createTimePortion, takeJob } from "../src/time-portions.ts";

/** Each job is named `host:port` after its path. */
function setUp() {
  const root = createTimePortion<string>();
  const add = (...names: string[]): void => {
    for (const name of names) addJob(root, name.split(":"), name);
  };
  /** Runs up to `count` jobs and returns their names. */
  const run = (msOf: (name: string) => number, count = Number.POSITIVE_INFINITY): string[] => {
    const names: string[] = [];
    while (names.length < count) {
      const next = takeJob(root);
      if (next === null) break;
      names.push(next.job);
      next.charge(msOf(next.job));
    }
    return names;
  };
  return { add, run };
}

test("a host gets one portion, however many connections it has", () => {
  const { add, run } = setUp();
  add("a:1", "a:2", "a:3", "b:1", "b:1");
  expect(run((name) => (name === "b:1" ? 1 : 90))).toEqual(["a:1", "b:1", "b:1", "a:2", "a:3"]);
});

test("within a host, the connection that has used the least time is next", () => {
  const { add, run } = setUp();
  add("a:1", "a:1", "a:2", "a:2", "a:2");
  expect(run((name) => (name === "a:1" ? 90 : 20))).toEqual(["a:1", "a:2", "a:2", "a:2", "a:1"]);
});

test("a long-time client does not wait for a new one to use the same total time", () => {
  const { add, run } = setUp();
  const msOf = (name: string) => (name === "new" ? 90 : 1);
  for (let i = 0; i < 1000; i++) add("steady");
  run(msOf, 999);
  for (let i = 0; i < 10; i++) add("new");
  expect(run(msOf, 2).toSorted()).toEqual(["new", "steady"]);
  add("steady");
  expect(run(msOf, 2)).toEqual(["steady", "new"]);
});
