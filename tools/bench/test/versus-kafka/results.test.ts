import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { metricsOf } from "../../src/versus-kafka/load-client.ts";
import {
  checkMergeable,
  merge,
  readResults,
  summarize,
  writeResults,
} from "../../src/versus-kafka/results.ts";
import { loads } from "../../src/versus-kafka/workloads.ts";
import { invocationOf, resultsOf, runsOf, settings } from "./fixtures.ts";

const kafka = runsOf("steady", "kafka", { p50Ms: 9 }, { p50Ms: 1 }, { p50Ms: 2 });
const sordini = runsOf("steady", "sordini", { p50Ms: 4 }, { p50Ms: 5 });

test("a summary has the median and the range of one series", () => {
  const results = resultsOf(kafka, sordini);
  const series = { workload: "steady", variant: "kafka" } as const;
  expect(summarize(results, series, "p50Ms")).toMatchObject({ median: 2, min: 1, max: 9, runs: 3 });
  expect(summarize(results, series, "p99Ms")).toBeNull();
  expect(summarize(results, { ...series, workload: "bulk-rf3" }, "p50Ms")).toBeNull();
});

describe("merging", () => {
  const again = runsOf("steady", "sordini", { p50Ms: 3 });
  const latest = invocationOf(again, "2026-01-02");

  test("new runs replace all earlier runs of their series, and no others", () => {
    const { invocations } = merge(resultsOf(kafka, sordini), latest);
    expect(invocations.map(({ runs }) => runs)).toEqual([kafka, again]);
  });

  test("an invocation whose runs were all replaced is removed", () => {
    expect(merge(resultsOf(sordini), latest).invocations).toEqual([latest]);
  });

  test("results with and without TLS are not mixed, but durations may differ", () => {
    const earlier = resultsOf(kafka);
    expect(() => checkMergeable(earlier, { ...settings, measureSeconds: 1 })).not.toThrow();
    expect(() => checkMergeable(earlier, { ...settings, usesTls: true })).toThrow(
      "--tls is true, but was false for the saved results",
    );
  });
});

test("a results file is read back, and any other file is refused", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-bench-test-"));
  const file = join(directory.path, "new", "results.json");
  writeResults(file, resultsOf(kafka));
  expect(readResults(file)).toEqual(resultsOf(kafka));
  writeFileSync(file, "{}");
  expect(() => readResults(file)).toThrow("is not a results file of bench:kafka");
});

describe("the client's report", () => {
  const catchUp = { ...loads.find(({ name }) => name === "catch-up")!, recordBytes: 1000 };
  const report = {
    seconds: 4,
    records: 2_000_000,
    requests: 2000,
    brokerCpuSeconds: 5,
    mainThreadCpuSeconds: 4,
    clientCpuSeconds: 1,
    machineCpuSeconds: 7,
    diskReadBytes: 2e9,
  };

  test("is converted to rates and costs", () => {
    expect(metricsOf(catchUp, report)).toEqual({
      recordsPerS: 500_000,
      mbPerS: 500,
      cpuSPerGb: 2.5,
      cpuUsPerRequest: 2500,
      mainThreadFraction: 0.8,
      brokerCores: 1.25,
      clientCores: 0.25,
      otherCores: 0.25,
      diskReadFraction: 1,
    });
  });

  test("of a shape is converted to its unit, and has the bystander's latencies", () => {
    const replay = loads.find(({ name }) => name === "replay-tiny")!;
    expect(metricsOf(replay, { ...report, records: 2e9, p50Ms: 3, maxMs: 40 })).toMatchObject({
      unitsPerS: 500,
      cpuUsPerUnit: 2500,
      bystanderP50Ms: 3,
      bystanderMaxMs: 40,
    });
  });

  test("is refused if the backlog came from memory", () => {
    expect(() => metricsOf(catchUp, { ...report, diskReadBytes: 2e8 })).toThrow(
      "The brokers read only 10 % of the backlog from the disk",
    );
  });
});
