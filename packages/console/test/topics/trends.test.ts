import { describe, expect, test } from "vitest";
import { trendOf } from "../../src/ui/pages/groups/trend.ts";
import { topicRates } from "../../src/ui/pages/topics/rates.ts";

describe("the trend of a lag", () => {
  const read = { lagMs: null, problems: [], isRead: true };
  const trend = (...lags: (number | null)[]) =>
    trendOf(
      lags.map((lag, index) => ({ timeMs: index * 1000, lag })),
      read,
    );

  test.each([
    ["caughtUp", [0]],
    ["unknown", [5, 9]],
    ["unknown", [5, 6, 7, null]],
    ["fallingBehind", [5, 5, 9]],
    ["fallingBehind", [10, 8, null, 20, 18]],
    ["steady", [7, 7, 7, 7]],
    ["steady", [10, 90, 20, 80, 15, 95]],
  ])("is %s for %j", (kind, lags) => {
    expect(trend(...lags)).toEqual({ kind });
  });

  test("estimates when a group will have caught up", () => {
    expect(trend(500, 400, 300)).toEqual({ kind: "catchingUp", timeLeftMs: 3000 });
  });

  test.each([
    ["stalled", [7, 7, 7], {}],
    ["stopped", [7, 7, 7], { isRead: false }],
    ["steady", [1, 1, 1], { lagMs: 0 }],
  ])("is %s for %j over a minute, with %j", (kind, lags, progress) => {
    const readings = lags.map((lag, index) => ({ timeMs: index * 30_000, lag }));
    expect(trendOf(readings, { ...read, ...progress })).toEqual({ kind });
  });

  test("forgets an old burst", () => {
    expect(trend(1, ...Array<number>(12).fill(50))).toEqual({ kind: "steady" });
  });
});

describe("the rates of topics", () => {
  const broker = (nodeId: number, uptimeMs: number, records: Record<string, number>) => {
    const topics = Object.entries(records).map(([topic, recordsIn]) => ({ topic, recordsIn }));
    return { nodeId, counters: { startTimeMs: 1, uptimeMs, topics } };
  };

  test("are unknown if a broker has left between the readings", () => {
    const earlier = [broker(1, 1000, { a: 10 }), broker(2, 1000, { b: 10 })];
    expect(topicRates(earlier, [broker(1, 3000, { a: 30 })])).toBeNull();
  });

  test("add up the brokers, each by its own clock", () => {
    const earlier = [broker(1, 1000, { a: 10 }), broker(2, 5000, { a: 0 })];
    const later = [broker(1, 3000, { a: 30, b: 2 }), broker(2, 6000, { a: 5 })];
    expect(Object.fromEntries(topicRates(earlier, later)!)).toEqual({ a: 15, b: 1 });
  });

  test("are not negative for a topic that was created again", () => {
    expect(topicRates([broker(1, 0, { a: 90 })], [broker(1, 1000, { a: 4 })])?.get("a")).toBe(4);
  });

  test("are unknown if a broker has restarted or did not report", () => {
    const earlier = [broker(1, 1000, {})];
    const restarted = { startTimeMs: 2, uptimeMs: 2000, topics: [] };
    expect(topicRates(earlier, [{ nodeId: 1, counters: restarted }])).toBeNull();
    expect(topicRates(earlier, [{ nodeId: 1, counters: null }])).toBeNull();
  });
});
