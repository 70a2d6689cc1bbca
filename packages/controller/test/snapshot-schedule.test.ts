import type { Entry } from "@sordini/raft";
import { expect, test } from "vitest";
import { smallSnapshotBytesMax } from "../src/limits.ts";
import { SnapshotSchedule } from "../src/raft-node/snapshot-schedule.ts";

/**
 * Returns how many entries of `entryBytes` make the next snapshot due, if the previous snapshot had
 * `snapshotBytes`.
 */
function entriesUntilDue(sizes: { snapshotBytes: number; entryBytes: number }): number {
  const schedule = new SnapshotSchedule({ entries: 100, bytes: 1_000 }, 0);
  schedule.begin();
  schedule.written({ index: 1 }, sizes.snapshotBytes);
  const payload = new Uint8Array(sizes.entryBytes);
  const entry: Entry = { index: 2, term: 1, body: { kind: "records", payload } };
  let count = 1;
  while (!schedule.isDue([entry])) count += 1;
  return count;
}

test("a small snapshot is written at the configured interval", () => {
  expect(entriesUntilDue({ snapshotBytes: 1, entryBytes: 1 })).toBe(100);
  expect(entriesUntilDue({ snapshotBytes: smallSnapshotBytesMax, entryBytes: 100 })).toBe(10);
});

test("a snapshot that is four times as large is written a quarter as often", () => {
  const snapshotBytes = 4 * smallSnapshotBytesMax;
  expect(entriesUntilDue({ snapshotBytes, entryBytes: 1 })).toBe(400);
  expect(entriesUntilDue({ snapshotBytes, entryBytes: 100 })).toBe(40);
});
