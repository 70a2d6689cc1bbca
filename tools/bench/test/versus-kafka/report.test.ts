import { describe, expect, test } from "vitest";
import { chartOf } from "../../src/versus-kafka/chart.ts";
import { compare, describeAdvantage } from "../../src/versus-kafka/comparisons.ts";
import { type Invocation, merge, type Results } from "../../src/versus-kafka/results.ts";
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
    expect(describeAdvantage(advantage)).toBe(text);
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
    expect(() => draw(alone)).toThrow("There are no results of Kafka");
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
  test("a loss is as long as a win by the same factor, and a lower latency is a win", () => {
    const chart = draw(results);
    const [twice, p50, p99, thrice] = barsOf(chart);
    expect([twice, thrice, p50, p99].map((bar) => bar?.classes)).toEqual([
      "better",
      "better",
      "worse",
      "better",
    ]);
    expect(twice?.length).toBeGreaterThan(50);
    expect(Math.abs(p50!.length + twice!.length)).toBeLessThanOrEqual(1);
    expect(p99?.length).toBe(twice?.length);
    expect(chart).toContain(`<path d="M${twice?.start} 88V`);
    expect(chart).toContain(">2.0× worse<");
  });

  test.each(loads)("$name has a row, even if Sordini loses it", ({ name }) => {
    const kafka = runsOf(name, "kafka", {
      recordsPerS: 2,
      unitsPerS: 2,
      mbPerS: 2,
      p50Ms: 1,
      brokerCores: 1,
    });
    const sordini = runsOf(name, "sordini", {
      recordsPerS: 1,
      unitsPerS: 1,
      mbPerS: 1,
      p50Ms: 2,
      brokerCores: 2,
    });
    expect(draw(resultsOf(kafka, sordini))).toContain(">2.0× worse<");
  });

  const run = runsOf("json-lz4", "kafka", { recordsPerS: 1 });
  const kafka = [...run, ...run, ...run];
  const sordini = kafka.map((each) => ({ ...each, variant: "sordini" as const }));
  const drawWith = (change: Partial<Invocation>): string =>
    chartOf(merge(tripled(results), { ...invocationOf([...kafka, ...sordini]), ...change }));

  test.each<[string, Partial<Invocation>]>([
    ["mix versions of Kafka: 4.3.1, 4.4.0", { versions: { kafka: "4.4.0", sordini: "abc1234" } }],
    ["mix versions of Sordini: abc1234, def", { versions: { kafka: "4.3.1", sordini: "def" } }],
    ["fewer than 3 runs: json-lz4", { runs: [...kafka, ...sordini.slice(1)] }],
    ["warmed up for 299 s, but needs 300 s", { warmUps: [{ ...warmUp, seconds: 299 }] }],
    ["still getting faster", { warmUps: [{ ...warmUp, hasSettled: false }] }],
    ["No warm-up of Kafka was", { warmUps: [{ ...warmUp, usesTls: true }] }],
    ["reduced with --scale 0.5", { settings: { ...settings, scale: 0.5 } }],
  ])("unfair results are refused: %s", (message, change) => {
    expect(() => drawWith(change)).toThrow(message);
  });

  test("a later invocation with the same versions may add rows", () => {
    expect(drawWith({})).toContain("JSON with LZ4");
  });

  test("an extreme factor stays inside the picture, and its label has the true value", () => {
    const chart = draw(
      resultsOf(
        runsOf("partitions", "kafka", { failoverS: 100, restartS: 1 }),
        runsOf("partitions", "sordini", { failoverS: 1, restartS: 100 }),
      ),
    );
    const ends = barsOf(chart).map(({ start, length }) => start + length);
    expect(ends.filter((x) => x > 300 && x < 730)).toHaveLength(2);
    expect(chart).toContain(">100× better<");
    expect(chart).toContain(">100× worse<");
  });
});

/** Repeats every run, so that there are enough for a chart. */
function tripled({ invocations }: Results): Results {
  return resultsOf(...invocations.map(({ runs }) => [...runs, ...runs, ...runs]));
}

function draw(few: Results): string {
  return chartOf(tripled(few));
}

function cellsOf(table: string): string[][] {
  const rows = table.split("\n").filter((line) => /^\| [^*-]/.test(line));
  return rows.map((row) =>
    row
      .slice(2, -2)
      .split(" | ")
      .map((cell) => cell.trim()),
  );
}

function barsOf(chart: string) {
  const bars = chart.matchAll(/<path d="M(\d+) \d+H(\d+)L[^"]+" class="([^"]+)"/g);
  return Array.from(bars, ([, start, end, classes]) => {
    return { start: Number(start), length: Number(end) - Number(start), classes };
  });
}
