import { expect, test } from "vitest";
import { Fifo, Prng, randomBelow } from "../src/index.ts";

test("behaves like an array under push and shift", () => {
  const rng = new Prng(1);
  const fifo = new Fifo<number>();
  const model: number[] = [];
  for (let i = 0; i < 20_000; i++) {
    // The queue alternates between growing and shrinking.
    const isPush = randomBelow(rng, 10) < (i % 2000 < 1000 ? 7 : 3);
    if (isPush) fifo.push(i);
    if (isPush) model.push(i);
    const [actual, expected] = isPush ? [i, i] : [fifo.shift(), model.shift()];
    const ends = [fifo.length, fifo.first, fifo.last];
    expect([actual, ...ends]).toEqual([expected, model.length, model[0], model.at(-1)]);
  }
  expect([...fifo]).toEqual(model);
  expect(fifo.at(1)).toBe(model[1]);
  expect(fifo.drain()).toEqual(model);
  expect([fifo.length, fifo.first, fifo.shift(), [...fifo]]).toEqual([0, undefined, undefined, []]);
});

test("partitionPoint finds the first item that satisfies the predicate", () => {
  const fifo = new Fifo<number>();
  for (let i = 0; i < 100; i++) fifo.push(i);
  for (let i = 0; i < 70; i++) fifo.shift();
  const points = [0, 75, 99, 100].map((limit) => fifo.partitionPoint((item) => item >= limit));
  expect(points).toEqual([0, 5, 29, 30]);
});
