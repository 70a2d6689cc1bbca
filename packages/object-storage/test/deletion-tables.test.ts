import { expect, test } from "vitest";
import {
  type BackupFacts,
  backupTable,
  decide,
  type ObjectFacts,
  objectTable,
  type Row,
} from "../src/collect/decisions.ts";

const at = (sequence: number, leaderEpoch = 2) => ({ sequence, leaderEpoch });
const live = (sequence: number, epoch = 2) => ({ state: "live", ...at(sequence, epoch) }) as const;

const unused: ObjectFacts = {
  origin: at(5),
  now: live(5),
  before: live(5),
  areBackupsKnown: true,
  isReached: false,
  hasCopyLosses: false,
  lossSequence: -1,
  spans: [],
};

const objectCases: Record<string, Partial<ObjectFacts>[]> = {
  "a pointer or a backup reaches it": [{ isReached: true }],
  "a backup is unreadable": [{ areBackupsKnown: false }],
  "its partition is unknown": [{ now: { state: "unknown" } }],
  "its pointer may be outdated": [{ now: { state: "outdated" } }],
  "it can still be committed": [{ now: live(4) }, { now: live(9, 1) }],
  "it may have been in use since the previous pass": [
    { before: live(4) },
    { before: { state: "unknown" } },
    { before: { state: "outdated" } },
  ],
  "the repair of the copy may need it": [{ hasCopyLosses: true }],
  "a lost object may list it": [{ lossSequence: 5 }],
  "a backup inside a span may reach it": [
    { spans: [{ first: at(4), last: at(4) }] },
    { spans: [{ first: at(5, 1), last: at(9) }] },
  ],
  "nothing needs it": [
    { lossSequence: 4 },
    { now: live(1, 3), before: live(1, 3) },
    { now: { state: "deleted" }, before: { state: "deleted" } },
    { spans: [{ first: at(5), last: at(9) }] },
    { spans: [{ first: at(1), last: at(3) }] },
  ],
};

const expired: BackupFacts = {
  ageMs: 101,
  isClockSuspect: false,
  isPinned: false,
  state: "complete",
  successor: "complete",
  retentionMs: 100,
  ownRetentionMs: 100,
  isRetentionSettled: false,
  summaryDelayMs: 10,
};

const backupCases: Record<string, Partial<BackupFacts>[]> = {
  "the clock is suspect": [{ isClockSuspect: true }],
  "it is within the retention": [{ retentionMs: 101 }],
  "a restore has pinned it": [{ isPinned: true }],
  "the retention may have been shortened by mistake": [{ ownRetentionMs: 101 }],
  "its summary may still arrive": [{ state: "unfinished", ageMs: 110 }],
  "it is the newest": [{ state: "incomplete", successor: "none" }],
  "it may be the newest complete one": [
    { successor: "none" },
    { successor: "incomplete" },
    { state: "unreadable", successor: "incomplete" },
  ],
  "it has expired": [
    {},
    { ownRetentionMs: 1000, isRetentionSettled: true },
    { state: "unfinished", ageMs: 111, successor: "none" },
    { state: "incomplete", successor: "incomplete" },
    { state: "partial", successor: "none" },
    { state: "unreadable" },
  ],
};

test.each([
  ["object", { rows: objectTable, base: unused, cases: objectCases }],
  ["backup", { rows: backupTable, base: expired, cases: backupCases }],
] as const)("each row of the %s table decides its cases alone", (_, { rows, base, cases }) => {
  const table = rows as readonly Row<object>[];
  expect(table.map(({ name }) => name)).toEqual(Object.keys(cases));
  for (const row of table) {
    for (const change of cases[row.name]!) {
      const facts = { ...base, ...change };
      expect(decide(table, facts).name).toBe(row.name);
      if (row === table.at(-1)) continue;
      const without = table.filter((each) => each !== row);
      expect([row.action, decide(without, facts).action]).toEqual(["keep", "delete"]);
    }
  }
});
