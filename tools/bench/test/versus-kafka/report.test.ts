import { describe, expect, test } from "vitest";
import { chartOf } from "../../src/versus-kafka/chart.ts";
import { compare, describeAdvantage } from "../../src/versus-kafka/comparisons.ts";
import { merge } from "../../src/versus-kafka/results.ts";
import { conditionsOf, costTable, ratioTable } from "../../src/versus-kafka/tables.ts";
import { loads } from "../../src/versus-kafka/workloads.ts";
import { invocationOf, resultsOf, runsOf } from "./fixtures.ts";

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
    expect(compare(results)[0]).toMatchObject({
      kafka: 100,
      before: { ratio: 1.3 },
      sordini: { value: 200, ratio: 2, isFromOtherRun: false },
      pageCache: { ratio: 3 },
    });
  });

  test("kafka-fsync is a baseline only for the Sordini variants that sync", () => {
    const rows = compare(
      resultsOf(
        runsOf("one-by-one", "kafka", { recordsPerS: 2000 }),
        runsOf("one-by-one", "kafka-fsync", { recordsPerS: 500 }),
        runsOf("one-by-one", "sordini", { recordsPerS: 1000 }),
        runsOf("one-by-one", "page-cache", { recordsPerS: 3000 }),
      ),
    );
    expect(rows.map(({ sordini, pageCache }) => [sordini?.ratio, pageCache?.ratio])).toEqual([
      [0.5, 1.5],
      [2, undefined],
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
    expect(cellsOf(ratioTable(results)).map(([, ...figures]) => figures)).toEqual([
      ["Kafka", "Before", "Sordini", "Target", "Sordini, page cache"],
      ["100", "130 (1.30)", "200 (2.00)", "≥ 1.4: met", "300 (3.00)"],
      ["2", "", "4 (2.00)", "≤ 1.5: MISSED", ""],
      ["40", "", "20 (0.50)", "≤ 0.5: met", ""],
    ]);
  });

  test("a ratio is marked if its figures come from different invocations", () => {
    const later = invocationOf(runsOf("bulk-rf3", "sordini", { mbPerS: 250 }), "2026-01-02");
    const table = ratioTable(merge(results, later));
    expect(table).toContain("250 (2.50†)");
    expect(table).toContain("300 (3.00)");
    expect(table).toContain("from separate runs");
  });

  test("without Kafka there are figures, but no ratios, verdicts or empty columns", () => {
    const alone = resultsOf(runsOf("one-by-one", "sordini", { recordsPerS: 1234 }));
    expect(cellsOf(ratioTable(alone))).toEqual([
      ["Measurement", "Sordini", "Target"],
      ["Single records, 1 producer (`one-by-one`), records/s", "1,230", "≥ 0.75"],
    ]);
    expect(chartOf(alone)).toBeNull();
  });

  test("the conditions say how long each warm-up took, and why it ended", () => {
    const warmUps = [
      { system: "kafka", usesTls: true, seconds: 91, hasSettled: false },
      { system: "sordini", usesTls: false, seconds: 48, hasSettled: true },
    ] as const;
    expect(conditionsOf({ invocations: [{ ...invocationOf([]), warmUps }] })).toContain(
      "91 s (Kafka with TLS, until the time limit), 48 s (Sordini, until its rates stopped rising)",
    );
  });

  test("costs are shown with the range of the rate", () => {
    const metrics = [3000, 1000, 2000].map((rate) => ({
      recordsPerS: rate,
      cpuSPerGb: rate / 100,
    }));
    expect(costTable(resultsOf(runsOf("bulk-rf1", "kafka", ...metrics))).split("\n")).toEqual([
      "| Workload, variant | Runs |      Records/s | CPU s/GB |",
      "| ----------------- | ---: | -------------: | -------: |",
      "| `bulk-rf1`, kafka |    3 | 1,000 to 3,000 |       20 |",
    ]);
  });
});

describe("the chart", () => {
  test("a loss is as long as a win by the same factor, and a lower latency is a win", () => {
    const chart = chartOf(results)!;
    const [twice, thrice, p50, p99] = barsOf(chart);
    expect([twice, thrice, p50, p99].map((bar) => bar?.classes)).toEqual([
      "better",
      "better unsynced",
      "worse",
      "better",
    ]);
    expect(twice?.length).toBeGreaterThan(50);
    expect(Math.abs(p50!.length + twice!.length)).toBeLessThanOrEqual(1);
    expect(p99?.length).toBe(twice?.length);
    expect(chart).toContain(`<path d="M${twice?.start} 118V`);
    expect(chart).toContain(">2.0× worse<");
  });

  test.each(loads)("$name has a row, even if Sordini loses it", ({ name }) => {
    const kafka = runsOf(name, "kafka", { recordsPerS: 2, mbPerS: 2, p50Ms: 1 });
    const sordini = runsOf(name, "sordini", { recordsPerS: 1, mbPerS: 1, p50Ms: 2 });
    expect(chartOf(resultsOf(kafka, sordini))).toContain(">2.0× worse<");
  });

  test("the title names every release of Kafka that the results contain", () => {
    const later = invocationOf(runsOf("json-lz4", "kafka", { recordsPerS: 1 }), "2026-01-02");
    const chart = chartOf(merge(results, { ...later, versions: { kafka: "4.4.0" } }));
    expect(chart).toContain("Apache Kafka 4.3.1 and 4.4.0<");
  });

  test("an extreme factor stays inside the picture, and its label has the true value", () => {
    const chart = chartOf(
      resultsOf(
        runsOf("partitions", "kafka", { failoverS: 100, restartS: 1 }),
        runsOf("partitions", "sordini", { failoverS: 1, restartS: 100 }),
      ),
    )!;
    const ends = barsOf(chart).map(({ start, length }) => start + length);
    expect(ends.filter((x) => x > 300 && x < 730)).toHaveLength(2);
    expect(chart).toContain(">100× better<");
    expect(chart).toContain(">100× worse<");
  });
});

function cellsOf(table: string): string[][] {
  const rows = table.split("\n").filter((line) => /^\| [^-]/.test(line));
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
