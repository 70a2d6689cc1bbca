import { expect, test } from "vitest";
import { readConsumerSummary, readProducerSummary } from "../src/versus-kafka/perf-tools.ts";

const progress =
  "900 records sent, 180.0 records/sec (0.18 MB/sec), 10.5 ms avg latency, 80.0 ms max latency.\n";
const produced =
  `${progress}1000 records sent, 216.783316 records/sec (0.21 MB/sec), 33.29 ms avg latency, ` +
  "54.00 ms max latency, 36 ms 50th, 51 ms 95th, 53 ms 99th, 54 ms 99.9th.\n";

test("the producer tool's summary is parsed and its progress lines are ignored", () => {
  const result = { recordsPerS: 216.783316, p50Ms: 36, p99Ms: 53 };
  expect(readProducerSummary(produced, 1000)).toEqual(result);
  expect(() => readProducerSummary(progress, 900)).toThrow("did not send all 900 records");
});

const consumed =
  "Warning: an option is deprecated\n" +
  "start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, " +
  "rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec\n" +
  "2026-01-01 10:00:00:000, 2026-01-01 10:00:04:000, " +
  "1.0, 0.25, 1000, 250.0, 3000, 1000, 1.0, 1000.5\n";

test("the consumer tool's rate excludes the time to join the group", () => {
  expect(readConsumerSummary(consumed, 1000).recordsPerS).toBe(1000.5);
});

test("a run with missing records is an error", () => {
  expect(() => readProducerSummary(produced, 1001)).toThrow("did not send all 1001 records");
  expect(() => readConsumerSummary(consumed, 1001)).toThrow("did not read all 1001 records");
  expect(() => readConsumerSummary("", 1)).toThrow("did not read all 1 records");
});
