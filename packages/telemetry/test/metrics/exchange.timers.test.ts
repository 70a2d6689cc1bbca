import { severities } from "@sordini/model/health";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import {
  collectedAgeMsMax,
  healthPauseMs,
  roundPauseMsMax,
  roundPauseMsMin,
  scrapeIntervalMsMax,
} from "../../src/metrics/limits.ts";
import {
  highWatermark,
  imageOf,
  recordAgeMs,
  reportOf,
  ScriptedBroker,
} from "./scripted-broker.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const offsetsTopic = [{ leader: 1 }, { leader: 2 }];

/** Broker 1 coordinates the group, and each broker leads one of its partitions. */
function coordinator(offsets = [90, 80, 70]): ScriptedBroker {
  const orders = [{ leader: 1 }, { leader: 2 }, { leader: 3 }];
  const broker = new ScriptedBroker(imageOf({ orders, __consumer_offsets: offsetsTopic }));
  broker.reports.set(1, reportOf("billing", offsets));
  return broker;
}

function lagOf(broker: ScriptedBroker, scope: "node" | "cluster" = "node") {
  const samples = broker.scrape(scope);
  return {
    lag: samples.values("kafka_consumergroup_lag"),
    sum: samples.values("kafka_consumergroup_lag_sum"),
    missingBrokers: samples.sum("sordini_metrics_missing_brokers"),
  };
}

const complete = { lag: [10, 20, 30], sum: [60], missingBrokers: 0 };
const onlyLocal = { lag: [10], sum: [], missingBrokers: 2 };
const finishRound = () => vi.advanceTimersByTimeAsync(roundPauseMsMin + 100);

test("the first scrape leaves out unknown values, and the next one is complete", async () => {
  using broker = coordinator();
  expect(lagOf(broker)).toEqual(onlyLocal);
  expect(broker.calls).toEqual([]);
  await finishRound();
  expect(lagOf(broker)).toEqual(complete);
  const seconds = broker.scrape().values("sordini_consumergroup_lag_seconds");
  expect(seconds).toEqual(Array(3).fill(recordAgeMs / 1000));
});

test("the lag is -1 without a commit, and 0 for an offset beyond the end", async () => {
  using broker = coordinator([highWatermark + 5, highWatermark + 5, -1]);
  broker.scrape();
  await finishRound();
  expect(lagOf(broker)).toEqual({ lag: [0, 0, -1], sum: [0], missingBrokers: 0 });
  expect(broker.scrape().values("sordini_consumergroup_lag_seconds")).toEqual([0, 0]);
});

test("brokers are called only while there are scrapes", async () => {
  using broker = coordinator();
  await vi.advanceTimersByTimeAsync(scrapeIntervalMsMax);
  expect(broker.calls).toEqual([]);
  broker.scrape();
  await vi.advanceTimersByTimeAsync(scrapeIntervalMsMax - 1);
  expect(lagOf(broker)).toEqual(complete);
  await vi.advanceTimersByTimeAsync(scrapeIntervalMsMax + 2 * roundPauseMsMax);
  expect(vi.getTimerCount()).toBe(0);
  expect(lagOf(broker)).toEqual(onlyLocal);
});

test("frequent scrapes neither multiply the rounds nor postpone them", async () => {
  using broker = coordinator();
  for (let elapsedMs = 0; elapsedMs < 2.5 * roundPauseMsMin; elapsedMs += 50) {
    broker.scrape();
    await vi.advanceTimersByTimeAsync(50);
  }
  expect(broker.calls).toEqual([2, 3, 2, 3, 2, 3]);
});

test("the series of a broker that fails are left out, and so is their sum", async () => {
  using broker = coordinator();
  broker.scrape();
  await finishRound();
  broker.faults.set(2, "fails");
  broker.scrape();
  await finishRound();
  expect(lagOf(broker)).toEqual({ lag: [10, 30], sum: [], missingBrokers: 1 });
});

test("values expire while a round hangs", async () => {
  using broker = coordinator();
  broker.scrape();
  await finishRound();
  broker.faults.set(2, "hangs");
  await vi.advanceTimersByTimeAsync(collectedAgeMsMax / 2);
  expect(lagOf(broker)).toEqual(complete);
  await vi.advanceTimersByTimeAsync(collectedAgeMsMax / 2);
  expect(lagOf(broker)).toEqual(onlyLocal);
});

test("only the cluster's scrape has the groups of other coordinators, each once", async () => {
  using broker = coordinator();
  broker.reports.set(2, reportOf("billing", [90, 80, 70]));
  broker.reports.delete(1);
  expect(lagOf(broker, "cluster")).toEqual({ lag: [], sum: [], missingBrokers: 2 });
  await finishRound();
  expect(lagOf(broker, "cluster")).toEqual(complete);
  expect(lagOf(broker, "node")).toEqual({ lag: [], sum: [], missingBrokers: 0 });
  // The group has moved to broker 1, and the report of broker 2 is older than that.
  broker.reports.set(1, reportOf("billing", [90, 80, 70]));
  expect(lagOf(broker, "cluster")).toEqual(complete);
});

test("a deleted topic disappears before the next round", async () => {
  using broker = coordinator();
  broker.scrape("cluster");
  await finishRound();
  broker.image = imageOf({ __consumer_offsets: offsetsTopic });
  const { all } = broker.scrape("cluster");
  expect(all.filter(({ labels }) => labels["topic"] === "orders")).toEqual([]);
});

test("no round starts after the broker has closed its metrics", async () => {
  const broker = coordinator();
  broker.scrape();
  broker.metrics.close();
  broker.scrape();
  await finishRound();
  expect(broker.calls).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
});

test("each of a broker's findings has a series, which follows the background checks", async () => {
  using broker = coordinator();
  const counts = () => broker.scrape().values("sordini_health_finding");
  const codes = Object.keys(severities);
  expect(counts()).toEqual([]);
  await finishRound();
  expect(counts()).toEqual(codes.map(() => 0));
  const text = { message: "", advice: "", examples: [], subjects: [] };
  broker.findings = [
    { code: "voters-down", severity: "warning", scope: "cluster", count: 2, ...text },
  ];
  await vi.advanceTimersByTimeAsync(healthPauseMs);
  expect(counts()).toEqual(codes.map((code) => (code === "voters-down" ? 2 : 0)));
});
