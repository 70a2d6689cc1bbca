import { producerEpochMax } from "@sordini/model";
import { expect, test } from "vitest";
import { Sequence } from "../../src/producer/sequence.ts";

/** Supplies the ids 7, 8, ..., advancing when one is discarded. */
function producerIds() {
  return {
    id: 7,
    firstEpoch: 0,
    discard(id: number): void {
      if (id === this.id) this.id++;
    },
  };
}

test("the sequence wraps from 2147483647 to 0 (I27, B46)", () => {
  const sequence = new Sequence(producerIds());
  sequence.take(2 ** 31 - 2);
  expect(sequence.take(3).baseSequence).toBe(2 ** 31 - 2);
  expect(sequence.take(1).baseSequence).toBe(1);
});

test("uses a new producer id after the last epoch (I29)", () => {
  const sequence = new Sequence(producerIds());
  sequence.take(5);
  for (let epoch = 0; epoch < producerEpochMax; epoch++) sequence.beginEpoch();
  expect(sequence.take(5)).toEqual({ id: 7, epoch: producerEpochMax, baseSequence: 0 });
  sequence.beginEpoch();
  expect(sequence.take(5)).toEqual({ id: 8, epoch: 0, baseSequence: 0 });
});

test("the successor of a sequence that ended in the last epoch uses a new producer id", () => {
  const ids = producerIds();
  const sequence = new Sequence(ids);
  for (let epoch = 0; epoch < producerEpochMax; epoch++) sequence.beginEpoch();
  sequence.take(5);
  sequence.end();
  expect(new Sequence(ids).take(5)).toEqual({ id: 8, epoch: 0, baseSequence: 0 });
});
