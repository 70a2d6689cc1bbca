import { expect, test } from "vitest";
import { TurnQueue } from "../src/maintenance/turn-queue.ts";

const refOf = (topicId: string, partition = 0) => ({ topicId, partition });

function newQueue(perTurnMax: number) {
  const soon: (() => void)[] = [];
  const done: string[] = [];
  const queue = new TurnQueue({
    timers: { soon: (callback) => soon.push(callback), after: () => ({ cancel: () => undefined }) },
    perTurnMax,
    work: ({ topicId }) => done.push(topicId),
    onEmpty: () => done.push("empty"),
  });
  const nextTurn = (): void => {
    for (const callback of soon.splice(0)) callback();
  };
  return { queue, done, nextTurn };
}

test("a little is done at once, much in turns, in order", () => {
  const { queue, done, nextTurn } = newQueue(2);
  for (const item of ["a", "b", "c", "d", "e"]) queue.add(refOf(item));
  expect([...done, queue.isEmpty]).toEqual(["a", "b", false]);
  nextTurn();
  expect(done.splice(0)).toEqual(["a", "b", "c", "d"]);
  nextTurn();
  expect([...done.splice(0), queue.isEmpty]).toEqual(["e", "empty", true]);
  nextTurn();
  queue.add(refOf("f"));
  expect(done).toEqual(["f"]);
});

test("what is added again while it waits is done once, and again when it comes later", () => {
  const { queue, done, nextTurn } = newQueue(1);
  for (const ref of [refOf("a"), refOf("b"), refOf("c"), refOf("b"), refOf("c", 1)]) queue.add(ref);
  nextTurn();
  queue.add(refOf("b"));
  while (!queue.isEmpty) nextTurn();
  expect(done).toEqual(["a", "b", "c", "c", "b", "empty"]);
});

test("work that adds more does not run for ever in one turn", () => {
  const soon: (() => void)[] = [];
  let count = 0;
  const queue: TurnQueue = new TurnQueue({
    timers: { soon: (callback) => soon.push(callback), after: () => ({ cancel: () => undefined }) },
    perTurnMax: 3,
    work: ({ partition }) => {
      count += 1;
      queue.add(refOf("a", partition + 1));
    },
    onEmpty: () => undefined,
  });
  queue.add(refOf("a"));
  expect(count).toBe(3);
  soon.shift()?.();
  expect(count).toBe(6);
});
