import { EpochHistory } from "@sordini/base";
import { expect, test } from "vitest";
import type { ReadEntry } from "../src/journal/journal-format.ts";
import { emptyLogState, type LogState } from "../src/journal/log-state.ts";
import { planRecovery, withRecordedDeletion } from "../src/recovery/recovery-plan.ts";
import { logId } from "./world.ts";

const id = logId(0);

/** Returns a log with a segment for every ten offsets. */
function stateOf(endOffset: number, generation = 0): LogState {
  const segment = { sizeBytes: 1, maxTimestamp: 0, createdMs: 0, identity: 1, generation };
  const segments = Array.from({ length: endOffset / 10 }, (_, i) => ({
    ...segment,
    baseOffset: 10 * i,
  }));
  const epochs = EpochHistory.empty.assign({ epoch: generation, start: 0 });
  return { ...emptyLogState(id, 0), endOffset, segments, epochs };
}

const checkpointed = stateOf(20);
const unchanged = {
  id,
  state: checkpointed,
  appends: [],
  logStart: 0,
  epochs: [],
  truncation: null,
};
const corrupt = { ...checkpointed, corruption: "a checksum is wrong" };

function append(segmentBase: number): ReadEntry {
  const bytes = { position: 0, prefixCrc: 0, payloadAt: 0, length: 1 };
  return { kind: "append", id, segmentBase, nextOffset: segmentBase + 10, ...bytes };
}

const beginEpoch = (start: number): ReadEntry => ({ kind: "begin-epoch", id, epoch: start, start });

function cleaned(end: number): ReadEntry {
  return { kind: "cleaned", id, state: { ...stateOf(end, 1), cleanedEnd: end } };
}

/** Plans a journal with one group for each entry. The groups are numbered from 1. */
function planOf(entries: readonly ReadEntry[], { logs = [checkpointed], durableGroup = 0 } = {}) {
  const location = { path: "journal", position: 0, payloadPosition: 0, payload: null };
  const groups = entries.map((entry, i) => ({ ...location, number: i + 1, entries: [entry] }));
  return planRecovery({ logs, durableGroup }, groups);
}

test.each([
  [0, [true, false]],
  [1, [true, false]],
  [2, [true, true]],
])("with group %i in the checkpoint, appends are surely durable: %j", (durableGroup, expected) => {
  const [log] = planOf([append(20), append(30)], { durableGroup }).logs;
  expect(log?.appends.map((each) => each.isSurelyDurable)).toEqual(expected);
});

test.each(["truncate", "reset"] as const)("a %s is repeated unless it has finished", (kind) => {
  const announced = [append(20), beginEpoch(30), { kind, id, offset: 20 }];
  const truncation = { offset: 20, isReset: kind === "reset" };
  expect(planOf(announced).logs).toMatchObject([{ truncation }]);
  expect(planOf([], { logs: [{ ...checkpointed, truncation }] }).logs).toMatchObject([
    { truncation },
  ]);
  const finished = planOf([...announced, { kind: "synced", id, state: checkpointed }]);
  expect(finished).toEqual({ logs: [unchanged], removals: [] });
});

test("the log start never decreases", () => {
  const entries = [7, 3].map((offset) => ({ kind: "log-start", id, offset }) as const);
  expect(planOf(entries).logs).toEqual([{ ...unchanged, logStart: 7 }]);
});

test.each<["delete" | "quarantine", string, LogState[]]>([
  ["delete", "deleted", [checkpointed]],
  ["quarantine", "stray", [checkpointed]],
  ["quarantine", "stray", []],
  ["quarantine", "damaged", [corrupt]],
])("an interrupted %s ends as %s", (kind, outcome, logs) => {
  expect(planOf([{ kind, id }], { logs })).toEqual({ logs: [], removals: [{ id, outcome }] });
});

test("a deletion spares the log that was created after it", () => {
  expect(planOf([append(20), { kind: "delete", id }, { kind: "create", id }])).toEqual({
    logs: [{ ...unchanged, state: emptyLogState(id, 0) }],
    removals: [],
  });
});

test("the entries of a log that the checkpoint has left out are ignored", () => {
  const others = (["log-start", "truncate"] as const).map((kind) => ({ kind, id, offset: 5 }));
  const entries = [append(20), beginEpoch(30), cleaned(10), ...others];
  expect(planOf(entries, { logs: [] })).toEqual({ logs: [], removals: [] });
});

test("cleaned segments replace only those below their end", () => {
  const segments = [...stateOf(10, 1).segments, ...checkpointed.segments.slice(1)];
  const state = { ...checkpointed, segments, cleanedEnd: 10 };
  expect(planOf([cleaned(10)]).logs).toEqual([{ ...unchanged, state }]);
});

test("cleaned segments also replace the journaled appends and epochs below their end", () => {
  const entries = [beginEpoch(20), append(20), beginEpoch(30), append(30), cleaned(30)];
  const state = { ...stateOf(30, 1), cleanedEnd: 30 };
  expect(planOf(entries).logs).toMatchObject([
    { state, appends: [{ entry: append(30) }], epochs: [{ start: 30 }] },
  ]);
});

test("a corrupt log keeps its segments", () => {
  expect(planOf([cleaned(10)], { logs: [corrupt] }).logs[0]?.state).toEqual(corrupt);
});

test("a deletion on a full disk raises the log start, and its state supersedes the journal", () => {
  const plan = planOf([append(20)]).logs[0]!;
  const state = stateOf(30);
  expect(withRecordedDeletion(plan, undefined)).toBe(plan);
  expect(withRecordedDeletion(plan, { logStart: 10, state: null })).toEqual({
    ...plan,
    logStart: 10,
  });
  expect(withRecordedDeletion(plan, { logStart: 10, state })).toEqual({
    ...unchanged,
    state,
    logStart: 10,
  });
});

test("a corrupt deletion file makes its log corrupt, and none makes it intact again", () => {
  const plan = withRecordedDeletion(unchanged, { logStart: 10, state: "corrupt" });
  expect(plan.state.corruption).toContain("checksum");
  expect(withRecordedDeletion(plan, { logStart: 10, state: checkpointed })).toBe(plan);
});
