import { expect, test } from "vitest";
import { Sequences } from "../src/long-run/application/sequences.ts";
import { plotsOf } from "../src/long-run/plots.ts";
import { activities, type Entry, sampleIntervalMs, wasRestoring } from "../src/long-run/run-log.ts";
import { measures, verdictOf } from "../src/long-run/verdict.ts";

const heap = "node 1: heap without code";

/** Returns a steady run of 90 minutes, in which one value follows `valueAt`. */
function runWith(name: string, valueAt: (minute: number) => number | undefined): Entry[] {
  const entries: Entry[] = [{ kind: "start", minutes: 90, atMs: 0 }];
  const others = [...activities, ...measures.map((each) => each.name)].filter((n) => n !== name);
  for (let atMs = 0; atMs < 90 * 60_000; atMs += sampleIntervalMs) {
    const values = Object.fromEntries(others.map((other) => [other, 1]));
    const value = valueAt(atMs / 60_000);
    if (value !== undefined) values[name] = value;
    entries.push({ kind: "sample", values, atMs });
  }
  return [...entries, { kind: "end", atMs: 90 * 60_000 }];
}

const warmingUp = (minute: number) => 20e6 + Math.min(minute, 40) * 1e6 + (minute % 2) * 3e6;

test("a cache that fills in the first half and a sawtooth are flat", () => {
  const verdict = verdictOf(runWith(heap, warmingUp));
  expect(verdict.failures).toEqual([]);
  expect(plotsOf(verdict).match(/<polyline points="[\d., ]+"/g)).toHaveLength(measures.length);
});

test("a leak of 100 kB a minute shows through them", () => {
  const { failures } = verdictOf(runWith(heap, (minute) => warmingUp(minute) + minute * 100_000));
  expect(failures).toEqual([expect.stringContaining(`"${heap}" has grown by 3.`)]);
});

test.each(["node 1", "application"])("a leak outside the heap of %s fails the run", (owner) => {
  const name = `${owner}: resident memory`;
  const { failures } = verdictOf(runWith(name, (minute) => 400e6 + minute * 3e6));
  expect(failures).toEqual([expect.stringContaining(`"${name}" has grown`)]);
});

test.each([
  [500, 0],
  [65_536, 1],
])("a follower that keeps %i bytes for each metadata entry has %i failures", (bytes, count) => {
  const entries = runWith("node 2: array buffers", (minute) => 10e6 + minute * 100 * bytes).map(
    (entry) => {
      if (entry.kind !== "sample") return entry;
      return { ...entry, values: { ...entry.values, "metadata entries": entry.atMs / 600 } };
    },
  );
  expect(verdictOf(entries).failures).toHaveLength(count);
});

test("a measure whose samples end early is not flat", () => {
  const { failures } = verdictOf(runWith(heap, (minute) => (minute < 70 ? 1 : undefined)));
  expect(failures).toEqual([`"${heap}" has too few samples.`]);
});

test("an activity that stops fails the run", () => {
  const { failures } = verdictOf(runWith("expired groups", (minute) => (minute < 75 ? 1 : 0)));
  expect(failures).toEqual(["There were no expired groups from minute 80 to 90."]);
});

test("a violation and a missing end fail the run", () => {
  const violation = { kind: "violation", text: "A record is lost", atMs: 90 * 60_000 } as const;
  const { failures } = verdictOf([...runWith(heap, warmingUp).slice(0, -1), violation]);
  expect(failures).toEqual(["The run has not ended.", "Minute 90.0: A record is lost"]);
});

test.each([
  ["exact", [{ number: 0 }, { number: 1 }], 0],
  ["lost", [{ number: 0 }, { number: 2 }, { number: 3 }], 1],
  ["repeated", [{ number: 0 }, { number: 0 }, { number: 1 }], 1],
  ["reordered", [{ number: 1 }, { number: 0 }], 2],
  ["aborted", [{ number: 0, content: "aborted" }], 1],
])("the checker counts the violations of %s records", (_, values, count) => {
  const violations: string[] = [];
  const sequences = new Sequences({ violation: (text) => void violations.push(text) });
  for (const [offset, value] of values.entries()) {
    sequences.check({ topic: "payments", key: "shop", offset, value });
  }
  expect(violations).toHaveLength(count);
});

test("health may report only a restore that ran during its check", () => {
  const started = { kind: "restore", topic: "copy", isRunning: true, atMs: 10 } as const;
  const ended = { ...started, isRunning: false, atMs: 20 };
  expect(wasRestoring([started], "copy", 15)).toBe(true);
  expect(wasRestoring([started, ended], "copy", 15)).toBe(true);
  expect(wasRestoring([started, ended], "copy", 25)).toBe(false);
  expect(wasRestoring([started], "other", 15)).toBe(false);
});
