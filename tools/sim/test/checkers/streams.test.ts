import { describe, expect, test } from "vitest";
import { appTopics, changelogOf, futureMs, type Reading } from "../../src/checkers/streams/app.ts";
import {
  checkCopy,
  checkDeletion,
  checkResults,
  checkWrite,
  type ReadCommitted,
} from "../../src/checkers/streams/results.ts";
import { checkReports } from "../../src/checkers/streams/visits.ts";

type Records = readonly (readonly [key: string, value: string | null])[];

function reading(id: number, timeMs: number, failsIn: Reading["failsIn"] = null): string {
  return JSON.stringify({ id, timeMs, account: "a", amount: 10 * id, failsIn });
}

function repartitioned(id: number, timeMs: number, previous: object | null): string {
  const chained = { ...(JSON.parse(reading(id, timeMs)) as Reading), meter: "m", previous };
  return `${timeMs} ${JSON.stringify(chained)}`;
}

const failing = [reading(2, 90, "process"), "malformed 3", reading(4, 30, "mapAsync")];
const totals: Records = [
  ["a", '{"count":1,"sum":10}'],
  ["a", '{"count":2,"sum":60}'],
  ["a", '{"count":3,"sum":120}'],
];

/** Partition 0 of each topic after a correct run. The last reading is too late for its window. */
const correct: Readonly<Record<string, Records>> = {
  [appTopics.readings]: [reading(1, 10), ...failing, reading(5, 120), reading(6, 99)].map(
    (value) => ["m", value],
  ),
  [appTopics.deadLetters]: failing.map((value) => ["m", value]),
  [appTopics.repartition]: [
    ["a", repartitioned(1, 10, null)],
    ["a", repartitioned(5, 120, { length: 2, lastId: 4 })],
    ["a", repartitioned(6, 99, { length: 3, lastId: 5 })],
  ],
  [appTopics.late]: [["m", repartitioned(6, 99, { length: 3, lastId: 5 }).slice("99 ".length)]],
  [appTopics.windows]: [["m", '{"endMs":100,"count":1}']],
  [appTopics.totals]: totals,
  [changelogOf("chains")]: [["km", '{"length":4,"lastId":6}']],
  [changelogOf("counts")]: [
    ["@0000000000000100m", "10 1"],
    ["@0000000000000100m", null],
    ["@0000000000000200m", "120 1"],
    ["!time", "100"],
  ],
  [changelogOf("totals")]: [
    ["ka", '10 {"count":1,"sum":10}'],
    ["ka", '120 {"count":3,"sum":120}'],
  ],
};

function readerOf(changed: Readonly<Record<string, Records>> = {}): ReadCommitted {
  const topics = { ...correct, ...changed };
  return (topic, partition) => {
    const records = partition === 0 ? (topics[topic] ?? []) : [];
    return records.map(([key, value], offset) => ({ offset, key, value }));
  };
}

describe("the results of a Streams app", () => {
  const { repartition, windows, deadLetters } = appTopics;

  test("are accepted if each record was processed once", () => {
    expect(() => checkResults(readerOf())).not.toThrow();
  });

  test.each([repartition, windows, deadLetters, appTopics.totals])(
    "violate I67 if %s has lost or repeated a record",
    (topic) => {
      const records = correct[topic] ?? [];
      const violation = new RegExp(`^I67: record \\d .* in ${topic} `);
      for (const changed of [records.slice(0, -1), [...records, ...records.slice(-1)]]) {
        expect(() => checkResults(readerOf({ [topic]: changed }))).toThrow(violation);
      }
    },
  );

  test("violate I67 if the updates of a key are out of order", () => {
    const read = readerOf({ [appTopics.totals]: totals.toReversed() });
    expect(() => checkResults(read)).toThrow("I67: record 0 for a in meters-totals");
  });

  test.each([
    [1, "entry @0000000000000100m of meters-counts-changelog-0 is 10 1, but must be absent"],
    [3, "entry !time of meters-counts-changelog-0 is missing, but must be 100"],
  ])("violate I68 if a changelog lacks record %i", (index, text) => {
    const topic = changelogOf("counts");
    const read = readerOf({ [topic]: correct[topic]?.toSpliced(index, 1) ?? [] });
    expect(() => checkResults(read)).toThrow(`I68: ${text}`);
  });
});

describe("the reports about visits", () => {
  const visits: Records = [10, futureMs, 99, 120].map((timeMs, id) => [
    "",
    JSON.stringify({ id, timeMs, page: "a1", isPurchase: false }),
  ]);
  const check = (...values: string[]) => {
    const reports: Records = values.map((value) => ["a1", value]);
    return checkReports(readerOf({ [appTopics.visits]: visits, [appTopics.reports]: reports }));
  };

  test("are complete once every window that is due has closed", () => {
    expect(check()).toContain('"2 views until 100" for a1 is missing');
    expect(check("2 views until 100")).toBeUndefined();
  });

  test("violate I82 if a window has lost a record, or has closed twice", () => {
    expect(() => check("1 views until 100")).toThrow("I82");
    expect(() => check("2 views until 100", "2 views until 100")).toThrow("I82");
  });
});

describe("a local store", () => {
  const older = '10 {"count":1,"sum":10}';
  const newer = '120 {"count":3,"sum":120}';
  const local = (nextOffset: number, value: string) => ({
    store: "totals",
    partition: 0,
    nextOffset,
    entries: new Map([["ka", value]]),
  });

  test("must equal its changelog once it has reached the end", () => {
    expect(() => checkCopy(local(2, newer), readerOf())).not.toThrow();
    expect(() => checkCopy(local(1, older), readerOf())).not.toThrow();
    expect(() => checkCopy(local(2, older), readerOf())).toThrow("I68: entry ka of a copy");
  });

  test("has reached the end if it lacks only a barrier", () => {
    const topic = changelogOf("totals");
    const read = readerOf({ [topic]: [...(correct[topic] ?? []), ["!barrier", null]] });
    expect(() => checkCopy(local(2, older), read)).toThrow("I68: entry ka of a copy");
  });

  test("may only receive changes that committed below its offset", () => {
    expect(() => checkWrite(local(2, newer), readerOf())).not.toThrow();
    expect(() => checkWrite(local(1, newer), readerOf())).toThrow("did not commit below offset 1");
    expect(() => checkWrite(local(2, "aborted"), readerOf())).toThrow("I68: ka = aborted");
  });
});

test("a repartition topic may only be trimmed to an offset that was committed before", () => {
  const topic = appTopics.repartition;
  const commits = [
    { topic, partition: 0, offset: 5, groupLogOffset: 10 },
    { topic, partition: 1, offset: 9, groupLogOffset: 11 },
    { topic, partition: 0, offset: 8, groupLogOffset: 20 },
  ];
  const trim = (offset: number, groupLogOffset: number) => () =>
    checkDeletion({ topic, partition: 0, offset, groupLogOffset }, commits);
  expect(trim(5, 20)).not.toThrow();
  expect(trim(8, 21)).not.toThrow();
  expect(trim(8, 20)).toThrow("I69: meters-accounts-repartition-0 was trimmed to offset 8");
});
