import { runToCompletion } from "@sordini/base";
import { expect, test } from "vitest";
import {
  History,
  type HistoryRead,
  historyIntervalMs,
  type Measurement,
  mergeHistory,
} from "../src/history.ts";

function lagHistory() {
  const history = new History();
  return {
    record: (slot: number, lags: Measurement[]) =>
      runToCompletion(history.record("lag", lags, slot * historyIntervalMs)),
    read: (slot: number, query: Partial<HistoryRead> = { group: "g" }) =>
      runToCompletion(history.read({ of: "lag", ...query }, slot * historyIntervalMs)),
  };
}

test("it keeps one hour, and forgets a group that has gone", () => {
  const { record, read } = lagHistory();
  for (let slot = 0; slot < 1000; slot++) record(slot, [{ group: "g", value: slot }]);
  expect(read(999)[0]?.values).toEqual(Array.from({ length: 720 }, (_, n) => 280 + n));
  record(1000, []);
  record(1002, [{ group: "g", value: 5 }]);
  expect(read(1002)[0]?.values.slice(-4)).toEqual([999, null, 5, 5]);
  record(2000, []);
  expect(read(2000)).toEqual([]);
});

test("a sum leaves out hidden topics, and is unknown if a visible part is", () => {
  const { record, read } = lagHistory();
  for (const [slot, value] of [2, Number.NaN].entries()) {
    record(slot, [
      { group: "g", topic: "a", value: 1 },
      { group: "g", topic: "b", value },
    ]);
  }
  expect(read(1)[0]?.values.slice(-2)).toEqual([3, null]);
  expect(read(1, { isVisible: ({ topic }) => topic === "a" })[0]?.values.slice(-2)).toEqual([1, 1]);
});

test("among too many groups, the one that lags is kept", () => {
  const { record, read } = lagHistory();
  const idle = Array.from({ length: 5000 }, (_, n) => ({ group: `idle-${n}`, value: 0 }));
  for (const slot of [0, 1]) record(slot, [...idle, { group: "g", value: 9 }]);
  expect(read(1, {})).toHaveLength(1000);
  expect(read(1)[0]?.values.at(-1)).toBe(9);
});

test("the rates of brokers add up, but their lags do not", () => {
  const parts = [
    [1, 2],
    [null, 3],
  ].map((values) => ({ name: "recordsIn", values }));
  expect(mergeHistory({ of: "traffic" }, parts)[0]?.values).toEqual([1, 5]);
  expect(mergeHistory({ of: "lag" }, parts)[0]?.values).toEqual([1, 3]);
});
