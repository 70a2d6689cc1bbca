// I82: if each input partition is ordered within the grace period, the final results equal those
// of a batch computation, whatever the backlog, the interleaving of the tasks and the crashes.

import { partitionOfKey } from "@sordini/client";
import * as fc from "fast-check";
import { expect } from "vitest";
import { testDriver, topology } from "../../src/index.ts";
import {
  type Event,
  type Events,
  futureMs,
  keys,
  lineOf,
  type StepName,
  steps,
  topicNamed,
} from "./steps.ts";

export interface Case {
  readonly chain: readonly StepName[];
  readonly partitions: number;
  /** The grace period of every operator, and the most that a partition is out of order. */
  readonly graceMs: number;
  /** Decides how the tasks interleave, commit and crash. */
  readonly seed: number;
  readonly firstMs: number;
  /** The length of the occasional pauses in event time. */
  readonly pauseMs: number;
  /**
   * By how many records the producer of each partition is behind. Such a partition does not count
   * as idle. With null, the producers keep in step, and a partition without new records is idle.
   */
  readonly lags: readonly number[] | null;
  readonly draws: readonly Draw[];
  /** Selects the stream records whose time is far in the future. */
  readonly futureIndexes: readonly number[];
}

/** The choices for one record. They stay valid when fast-check shrinks the rest of the case. */
export interface Draw {
  readonly source: number;
  readonly key: string;
  readonly advanceMs: number | "pause";
  readonly delayMs: number;
  /** What happens after the record is sent. */
  readonly next: "send" | "catch up" | "crash";
}

interface Input extends Event, Pick<Draw, "next"> {
  readonly topic: string;
}

const out = topicNamed("out");

export const anyDraw: fc.Arbitrary<Draw> = fc.record({
  source: fc.nat(5),
  key: fc.constantFrom(...keys),
  advanceMs: fc.constantFrom(0, 1, 1, 2, 3, 5, "pause" as const),
  delayMs: fc.constantFrom(0, 0, 1, 3, 12),
  next: fc.oneof(
    { arbitrary: fc.constant("send"), weight: 7 },
    { arbitrary: fc.constantFrom("catch up", "crash"), weight: 1 },
  ),
});

/** Generates inputs and schedules for the given chains. Six keys often leave a partition empty. */
export function casesOf(chain: fc.Arbitrary<readonly StepName[]>): fc.Arbitrary<Case> {
  return fc.record({
    chain,
    partitions: fc.integer({ min: 1, max: 4 }),
    graceMs: fc.constantFrom(0, 3, 12),
    seed: fc.noShrink(fc.nat()),
    firstMs: fc.constantFrom(100, 1_700_000_000_000),
    pauseMs: fc.constantFrom(25, 25, 3_600_000),
    lags: fc.option(fc.array(fc.nat(40), { minLength: 5, maxLength: 5 }), { freq: 2 }),
    draws: fc.array(anyDraw, { maxLength: 40, size: "max" }),
    futureIndexes: fc.oneof(fc.constant([]), fc.array(fc.nat(30), { maxLength: 8 })),
  });
}

/** Runs a case with `testDriver`, and compares its results with the batch computation. */
export async function expectBatchResults(subject: Case): Promise<void> {
  const { partitions, seed, lags } = subject;
  const inputs = inputsOf(subject);
  const driver = testDriver(topologyOf(subject), {
    partitions,
    seed,
    idlePartitions: lags === null,
  });
  driver.pause();
  for (const { topic, key, value, timeMs, next } of inputs) {
    await driver.send(topicNamed(topic), { key, value, timestampMs: timeMs });
    if (next === "send") continue;
    await driver.resume();
    if (next === "crash") await driver.crash();
    driver.pause();
  }
  await driver.resume();
  await driver.advanceTime(10_000);

  const actual = driver.read(out).map(({ key, value, timestampMs }) => ({
    key: String(key),
    value: String(value),
    timeMs: timestampMs,
  }));
  const story = inputs.map(
    (each) => `${each.topic}-${partitionOfKey(each.key, partitions)} ${lineOf(each)}, ${each.next}`,
  );
  const outcome = { results: linesOf(actual), late: driver.counts.late };
  expect(outcome, `The input was:\n${story.join("\n")}`).toEqual({
    results: linesOf(batchOf(subject, inputs)),
    late: 0,
  });
}

function topologyOf({ chain, graceMs }: Case) {
  return topology("app", (sources) => {
    let events: Events = sources.stream(topicNamed("in"), { maxFutureMs: futureMs });
    for (const [index, step] of chain.entries()) {
      events = steps[step].build(events, { ...sources, name: nameAt(index), graceMs });
    }
    events.to(out);
  });
}

function batchOf({ chain, graceMs }: Case, inputs: readonly Input[]): readonly Event[] {
  const recordsOf = (name: string) => inputs.filter(({ topic }) => topic === name);
  let events: readonly Event[] = recordsOf("in");
  for (const [index, step] of chain.entries()) {
    const name = nameAt(index);
    events = steps[step].batch(events, { name, graceMs, others: recordsOf(name) });
  }
  return events;
}

function inputsOf(subject: Case): Input[] {
  const { chain, graceMs, firstMs, pauseMs, draws, futureIndexes } = subject;
  const sources = [
    { topic: "in", reads: "stream" },
    ...chain.map((step, index) => ({ topic: nameAt(index), reads: steps[step].reads })),
  ].filter(({ reads }) => reads !== undefined);
  const disorderMs = chain.some((step) => steps[step].needsOrder) ? 0 : graceMs;
  const rows: Input[] = [];
  const events: Input[] = [];
  let nowMs = firstMs;
  for (const [index, { source, key, advanceMs, delayMs, next }] of draws.entries()) {
    const { topic, reads } = sources[source % sources.length] as (typeof sources)[number];
    const record = { topic, key, value: `r${index}`, next };
    nowMs += advanceMs === "pause" ? pauseMs : advanceMs;
    // A join cannot wait for an update of its own millisecond that has not been sent yet.
    if (reads === "changing table") nowMs += 1;
    const isFuture = reads === "stream" && futureIndexes.includes(index);
    const timeMs = isFuture ? futureMs : nowMs - Math.min(delayMs, disorderMs);
    if (reads === "fixed table") rows.push({ ...record, timeMs: 0 });
    else if (reads === "latest table") rows.push({ ...record, timeMs });
    else events.push({ ...record, timeMs });
  }
  return [...rows, ...inOrderOfArrival(events, subject)];
}

/** Delays each partition by its lag, which keeps the order within the partition. */
function inOrderOfArrival(inputs: readonly Input[], { lags, partitions }: Case): readonly Input[] {
  if (lags === null) return inputs;
  const topics = [...new Set(inputs.map(({ topic }) => topic))];
  const arrivalOf = (input: Input) => {
    const slot = topics.indexOf(input.topic) * partitions + partitionOfKey(input.key, partitions);
    return inputs.indexOf(input) + (lags[slot % lags.length] as number);
  };
  return inputs.toSorted((a, b) => arrivalOf(a) - arrivalOf(b));
}

/** The results of the future records are not final yet, so only the others are compared. */
function linesOf(events: readonly Event[]): string[] {
  return events
    .filter(({ timeMs }) => timeMs < futureMs)
    .map(lineOf)
    .sort();
}

function nameAt(index: number): string {
  return `step${index}`;
}
