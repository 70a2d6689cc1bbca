import { describe, expect, test } from "vitest";
import { advantageOf, spreadOf, verdictOf } from "../../src/verdict.ts";
import { chartOf } from "../../src/versus-kafka/chart.ts";
import { compare } from "../../src/versus-kafka/comparisons.ts";
import { type Invocation, merge } from "../../src/versus-kafka/results.ts";
import {
  conditionsOf,
  costTable,
  resultTable,
  stallTable,
  targetTable,
} from "../../src/versus-kafka/tables.ts";
import { loads } from "../../src/versus-kafka/workloads.ts";
import { invocationOf, resultsOf, runsOf, settings, warmUp } from "./fixtures.ts";

const results = resultsOf(
  runsOf("bulk-rf3", "kafka", { mbPerS: 100 }, { mbPerS: 10 }, { mbPerS: 110 }),
  runsOf("bulk-rf3", "before", { mbPerS: 130 }),
  runsOf("bulk-rf3", "sordini", { mbPerS: 200 }, { mbPerS: 900 }, { mbPerS: 190 }),
  runsOf("bulk-rf3", "page-cache", { mbPerS: 300 }),
  runsOf("steady", "kafka", { p50Ms: 2, p99Ms: 40 }),
  runsOf("steady", "sordini", { p50Ms: 4, p99Ms: 20 }),
);

describe("comparisons", () => {
  test("a ratio is Sordini's median divided by Kafka's", () => {
    expect(compare(results)[0]?.rows[0]).toMatchObject({
      kafka: { median: 100 },
      before: { ratio: 1.3 },
      sordini: { median: 200, ratio: 2, isFromOtherRun: false },
    });
  });

  test("at equal durability, both systems sync or neither does", () => {
    const sections = compare(
      resultsOf(
        runsOf("one-by-one", "kafka", { recordsPerS: 2000 }),
        runsOf("one-by-one", "kafka-fsync", { recordsPerS: 500 }),
        runsOf("one-by-one", "sordini", { recordsPerS: 1000 }),
        runsOf("one-by-one", "page-cache", { recordsPerS: 3000 }),
      ),
    );
    expect(sections.map(({ title, rows }) => [title, rows[0]?.sordini?.ratio])).toEqual([
      ["Writing with the defaults: only Sordini syncs", 0.5],
      ["Equal durability: both sync", 2],
      ["Equal durability: neither syncs", 1.5],
    ]);
  });

  test.each([
    [1.5, "1.5× better"],
    [0.5, "2.0× worse"],
    [0.98, "about equal"],
    [12.3, "12× better"],
  ])("an advantage of %d is %s", (advantage, text) => {
    expect(verdictOf(advantage)).toBe(text);
  });

  test("medians differ only if the ranges of their runs do not overlap", () => {
    const theirs = spreadOf([90, 100, 150]);
    expect(advantageOf(spreadOf([150, 200, 210]), theirs, "higher")).toBe(1);
    expect(advantageOf(spreadOf([151, 200, 210]), theirs, "higher")).toBe(2);
    expect(advantageOf(spreadOf([151, 200, 210]), theirs, "lower")).toBe(0.5);
  });
});

describe("tables", () => {
  test("a target is a minimum or a maximum, depending on its metric", () => {
    expect(cellsOf(targetTable(results)).map(([, ...figures]) => figures)).toEqual([
      ["Kafka", "Before", "Sordini", "Target"],
      ["100", "130 (1.30)", "200 (2.00)", "≥ 1.4: met"],
      ["2", "", "4 (2.00)", "≤ 1.5: MISSED"],
      ["40", "", "20 (0.50)", "≤ 0.5: met"],
      ["100", "", "300 (3.00)", ""],
    ]);
  });

  test("users see ranges and losses, but no targets and no earlier version", () => {
    expect(cellsOf(resultTable(results)).slice(0, 3)).toEqual([
      ["Measurement", "Kafka", "Sordini", "Sordini is"],
      ["Large batches (`bulk-rf3`), MB/s", "100 (10 to 110)", "200 (190 to 900)", "2.0× better"],
      ["End-to-end latency, p50 (`steady`), ms", "2 (2 to 2)", "4 (4 to 4)", "2.0× worse"],
    ]);
  });

  test.each(loads)("$name has a row, even if Sordini loses it", ({ name }) => {
    const kafka = { recordsPerS: 2, unitsPerS: 2, mbPerS: 2, p50Ms: 1, brokerCores: 1 };
    const sordini = { recordsPerS: 1, unitsPerS: 1, mbPerS: 1, p50Ms: 2, brokerCores: 2 };
    const lost = resultsOf(runsOf(name, "kafka", kafka), runsOf(name, "sordini", sordini));
    expect(resultTable(lost)).toContain("2.0× worse");
  });

  test("a stall is shown even if only one run had it", () => {
    const metrics = [5, 350, 7].map((bystanderMaxMs) => ({ bystanderMaxMs }));
    const table = stallTable(resultsOf(runsOf("compaction", "sordini", ...metrics)));
    expect(cellsOf(table)[1]).toEqual(["`compaction`", "350"]);
  });

  test("a failed run is named in the conditions", () => {
    const failures = [{ workload: "commits", variant: "sordini" }] as const;
    const conditions = conditionsOf({ invocations: [{ ...invocationOf([]), failures }] });
    expect(conditions).toContain("These runs failed: commits (sordini).");
  });

  test("a ratio is marked if its figures come from different invocations", () => {
    const later = invocationOf(runsOf("bulk-rf3", "sordini", { mbPerS: 250 }), "2026-01-02");
    const table = targetTable(merge(results, later));
    expect(table).toContain("250 (2.50†)");
    expect(table).toContain("300 (3.00)");
    expect(table).toContain("from separate runs");
  });

  test("without Kafka there are figures, but no ratios, verdicts or empty columns", () => {
    const alone = resultsOf(runsOf("one-by-one", "sordini", { recordsPerS: 1234 }));
    expect(cellsOf(targetTable(alone))).toEqual([
      ["Measurement", "Sordini", "Target"],
      ["Single records, 1 producer (`one-by-one`), records/s", "1,230", "≥ 0.75"],
    ]);
    expect(() => chartOf(alone)).toThrow("There are no results of Kafka");
  });

  test("the conditions say how long each warm-up took, and why it ended", () => {
    const warmUps = [
      { system: "kafka", usesTls: true, seconds: 91, hasSettled: false, speeds: [] },
      { system: "sordini", usesTls: false, seconds: 48, hasSettled: true, speeds: [] },
    ] as const;
    expect(conditionsOf({ invocations: [{ ...invocationOf([]), warmUps }] })).toContain(
      "Kafka with TLS was warmed up for 91 s, until the time limit. " +
        "Sordini was warmed up for 48 s, until its rates stopped rising.",
    );
  });

  test("costs are shown with the range of the rate", () => {
    const metrics = [3000, 1000, 2000].map((rate) => ({
      recordsPerS: rate,
      cpuSPerGb: rate / 100,
    }));
    expect(costTable(resultsOf(runsOf("bulk-rf1", "kafka", ...metrics))).split("\n")).toEqual([
      "| Workload, variant | Runs |     Per second | CPU s/GB |",
      "| ----------------- | ---: | -------------: | -------: |",
      "| `bulk-rf1`, kafka |    3 | 1,000 to 3,000 |       20 |",
    ]);
  });
});

describe("the chart", () => {
  const round = [
    runsOf("failover", "kafka", { failoverS: 9, freezeS: 9, startS: 20, idleMb: 400 }),
    runsOf("failover", "sordini", { failoverS: 0.01, freezeS: 4.5, startS: 2, idleMb: 100 }),
    runsOf("json-lz4", "kafka-fsync", { recordsPerS: 30 }),
    ...Object.entries({
      "json-lz4": 90,
      "many-waiting": 70,
      transactions: 300,
      commits: 50,
      compaction: 20,
      connections: 25,
    }).flatMap(([workload, rate]) => [
      runsOf(workload, "kafka", { recordsPerS: 100, unitsPerS: 100 }),
      runsOf(workload, "sordini", { recordsPerS: rate, unitsPerS: rate }),
    ]),
  ].flat();
  const runs = Array.from({ length: 5 }, () => round).flat();
  const long = { ...invocationOf(runs), settings: { ...settings, measureSeconds: 15 } };
  const chart = chartOf({ invocations: [long] });

  test("a row has both figures, with bars in proportion to them", () => {
    expect(chart).toMatch(/after a freeze<.*>4\.5 s<.*>9 s<.*>2\.0× better</s);
    expect(chart.match(/(?<=width=")\d+(?=" height="13")/g)?.slice(0, 4)).toEqual([
      "1",
      "220",
      "110",
      "220",
    ]);
  });

  test("it ends with the two worst results", () => {
    expect(chart).toMatch(/Compaction.*5\.0× worse.*Short-lived producers.*4\.0× worse/s);
    expect(chart).not.toContain("Offset commits");
  });

  const json = runs.filter(({ workload }) => workload === "json-lz4");
  const later = { ...long, startedAt: "2026-01-02", runs: json };
  const drawWith = (change: Partial<Invocation>): string =>
    chartOf(merge({ invocations: [long] }, { ...later, ...change }));

  test.each<[string, Partial<Invocation>]>([
    ["mix versions of Kafka: 4.3.1, 4.4.0", { versions: { kafka: "4.4.0", sordini: "abc1234" } }],
    ["fewer than 3 runs: json-lz4", { runs: json.slice(0, 6) }],
    ["needs --runs 5", { runs: json.slice(0, 12) }],
    ["--seconds 15", { settings }],
    ["no alternating runs", { runs: json.filter(({ variant }) => variant === "sordini") }],
    ["warmed up for 299 s, but needs 300 s", { warmUps: [{ ...warmUp, seconds: 299 }] }],
    ["still getting faster", { warmUps: [{ ...warmUp, hasSettled: false }] }],
    ["No warm-up of Kafka was", { warmUps: [{ ...warmUp, usesTls: true }] }],
    ["reduced with --scale 0.5", { settings: { ...settings, scale: 0.5 } }],
  ])("unfair results are refused: %s", (message, change) => {
    expect(() => drawWith(change)).toThrow(message);
  });

  test("a later commit may add rows, and the chart and the conditions say so", () => {
    const replays = json.map((run) => ({ ...run, workload: "replay-wide" }));
    const change = { runs: replays, versions: { kafka: "4.3.1", sordini: "def" } };
    expect(drawWith(change)).toMatch(/Rows differ in date and commit.*An ordinary replay/s);
    expect(conditionsOf({ invocations: [long, { ...later, ...change }] })).toContain(
      "2026-01-02: Kafka 4.3.1, Sordini at def. The workloads were `replay-wide`.",
    );
  });
});

function cellsOf(table: string): string[][] {
  const rows = table.split("\n").filter((line) => /^\| [^*-]/.test(line));
  return rows.map((row) =>
    row
      .slice(2, -2)
      .split(" | ")
      .map((cell) => cell.trim()),
  );
}
