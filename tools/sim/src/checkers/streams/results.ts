import type { Offset } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";
import { appPartitions, appTopics, changelogOf, modeledStores, type StoreName } from "./app.ts";
import {
  type Entries,
  parseRepartitioned,
  ReadingsModel,
  type TextRecord,
  totalsOf,
} from "./model.ts";

export interface StoredRecord extends TextRecord {
  readonly offset: Offset;
  readonly timestampMs?: number;
}

/** Returns what a `read_committed` consumer would read from a partition that deletes nothing. */
export type ReadCommitted = (topic: string, partition: number) => readonly StoredRecord[];

/** An instance's copy of a store partition, or the changes of one write to such a copy. */
export interface LocalEntries {
  readonly store: string;
  readonly partition: number;
  /** The changelog offset in the copy's stamp. */
  readonly nextOffset: Offset;
  readonly entries: ReadonlyMap<string, string | null>;
}

/** An offset of a repartition topic, and where the group's log was when the app used it. */
export interface TimedOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  /** For a commit, the offset of its record. For a deletion, the log's high watermark. */
  readonly groupLogOffset: Offset;
}

/**
 * Compares the outputs (I67) and the changelogs (I68) of an app that has processed all of its input
 * with the model. Throws InvariantViolation.
 */
export function checkResults(read: ReadCommitted): void {
  const readAll = (topic: string) => appPartitions.flatMap((partition) => read(topic, partition));
  const readers = appPartitions.map((each) => new ReadingsModel(read(appTopics.readings, each)));
  const compare = (topic: string, expected: readonly TextRecord[], sequenceOf = keyOf): void =>
    checkSequences(topic, { actual: readAll(topic), expected }, sequenceOf);
  const all = (output: "repartitioned" | "closedWindows" | "deadLetters" | "late") =>
    readers.flatMap((model) => model[output]);
  // The meters of one account interleave in any order, so each pair has its own sequence.
  const pairOf = (record: TextRecord) => `${record.key} from ${parseRepartitioned(record).meter}`;
  compare(appTopics.repartition, all("repartitioned"), pairOf);
  compare(appTopics.windows, all("closedWindows"));
  compare(appTopics.late, all("late"));
  compare(appTopics.alarms, []);
  compare(appTopics.deadLetters, all("deadLetters"));

  const totals = appPartitions.map((each) => totalsOf(read(appTopics.repartition, each)));
  const updates = totals.flatMap((each) => each.updates);
  compare(appTopics.totals, updates);

  const states: Record<StoreName, readonly Entries[]> = {
    chains: readers.map(({ chains }) => chains),
    counts: readers.map(({ counts }) => counts),
    totals: totals.map(({ entries }) => entries),
  };
  for (const store of modeledStores) {
    for (const [partition, expected] of states[store].entries()) {
      const actual = replay(read(changelogOf(store), partition));
      checkEntries(`${changelogOf(store)}-${partition}`, { actual, expected });
    }
  }
}

/**
 * Returns true if the copy's stamp is beyond the last committed change in its changelog. Barrier
 * records are ignored, because a task does not write them to its own copy.
 */
export function isCurrent(copy: Omit<LocalEntries, "entries">, read: ReadCommitted): boolean {
  const changelog = read(changelogOf(copy.store), copy.partition);
  const last = changelog.findLast(({ key }) => key !== "!barrier");
  return last === undefined || copy.nextOffset > last.offset;
}

/** Checks that a current copy equals its changelog (I68). An older copy is not checked. */
export function checkCopy(copy: LocalEntries, read: ReadCommitted): void {
  if (!isCurrent(copy, read)) return;
  const expected = replay(read(changelogOf(copy.store), copy.partition));
  checkEntries(`a copy of ${copy.store}/${copy.partition}`, { actual: copy.entries, expected });
}

/** Checks that a write to a copy contains only changes that committed below its stamp (I68). */
export function checkWrite(write: LocalEntries, read: ReadCommitted): void {
  const { store, partition, nextOffset } = write;
  const records = read(changelogOf(store), partition).filter(({ offset }) => offset < nextOffset);
  for (const [key, value] of write.entries) {
    if (records.some((record) => record.key === key && record.value === value)) continue;
    const change = `${key} = ${value} was written to a copy of ${store}/${partition}`;
    throw new InvariantViolation("I68", `${change}, but did not commit below offset ${nextOffset}`);
  }
}

/** Checks that the group had committed the offset before which the app deleted records (I69). */
export function checkDeletion(deletion: TimedOffset, commits: readonly TimedOffset[]): void {
  const { topic, partition, offset, groupLogOffset } = deletion;
  const earlier = commits.filter(
    (commit) => commit.partition === partition && commit.groupLogOffset < groupLogOffset,
  );
  const committed = earlier.at(-1)?.offset ?? 0;
  if (offset <= committed) return;
  const what = `${topic}-${partition} was trimmed to offset ${offset}`;
  throw new InvariantViolation("I69", `${what}, but the committed offset was ${committed}`);
}

interface Comparison<T> {
  readonly actual: T;
  readonly expected: T;
}

function checkSequences(
  topic: string,
  records: Comparison<readonly TextRecord[]>,
  sequenceOf: (record: TextRecord) => string,
): void {
  const actualByName = Map.groupBy(records.actual, sequenceOf);
  const expectedByName = Map.groupBy(records.expected, sequenceOf);
  for (const name of new Set([...expectedByName.keys(), ...actualByName.keys()])) {
    const actual = actualByName.get(name) ?? [];
    const expected = expectedByName.get(name) ?? [];
    for (let i = 0; i < Math.max(actual.length, expected.length); i++) {
      const contents = { actual: contentOf(actual[i]), expected: contentOf(expected[i]) };
      if (contents.actual === contents.expected) continue;
      const difference = describe(contents);
      throw new InvariantViolation("I67", `record ${i} for ${name} in ${topic} ${difference}`);
    }
  }
}

function contentOf(record: TextRecord | undefined): string | null | undefined {
  return record?.trace === undefined ? record?.value : `${record.value} with trace ${record.trace}`;
}

function checkEntries(
  name: string,
  { actual, expected }: Comparison<LocalEntries["entries"]>,
): void {
  for (const key of new Set([...expected.keys(), ...actual.keys()])) {
    if (actual.get(key) === expected.get(key)) continue;
    const difference = describe({ actual: actual.get(key), expected: expected.get(key) });
    throw new InvariantViolation("I68", `entry ${key} of ${name} ${difference}`);
  }
}

function describe({ actual, expected }: Comparison<string | null | undefined>): string {
  return `is ${actual ?? "missing"}, but must be ${expected ?? "absent"}`;
}

function replay(changelog: readonly TextRecord[]): Entries {
  const entries = new Map<string, string>();
  for (const { key, value } of changelog) {
    if (value === null) entries.delete(key);
    else entries.set(key, value);
  }
  return entries;
}

function keyOf({ key }: TextRecord): string {
  return key;
}
