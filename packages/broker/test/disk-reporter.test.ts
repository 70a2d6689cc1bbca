import { type DiskReport, emptyImage, type Image } from "@sordini/metadata";
import { expect, test } from "vitest";
import { DiskReporter } from "../src/maintenance/disk-reporter.ts";
import { VirtualTime } from "./virtual-time.ts";

const logCount = 3_000;

/** Starts the reporter of a broker whose logs have sizes from 1 to `logCount` bytes. */
async function reporterAmong(brokerCount: number, surplusBytesOf = () => 0) {
  const time = new VirtualTime();
  const reports: DiskReport[] = [];
  const logs = Array.from({ length: logCount }, (_, partition) => {
    return { topicId: "topic", partition, sizeBytes: partition + 1 };
  });
  const space = { totalBytes: 1e9, usableBytes: 1e8, reservedBytes: 0 };
  const image = {
    ...emptyImage,
    brokers: { size: brokerCount },
  } as Image;
  const ignore = () => undefined;
  const reporter = new DiskReporter({
    nodeId: 1,
    brokerEpoch: () => 1,
    view: { image },
    describeDirectories: async () => [
      { path: "/", isOnline: true, outage: null, isOutOfSpace: false, space, logs },
    ],
    surplusBytesOf,
    client: {
      reportDiskUsage: async (report) => {
        reports.push(report);
        return null;
      },
    },
    timers: time,
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
  });
  reporter.onSession();
  await time.advance(1_000);
  return { time, reports, reporter };
}

test("a broker of a small cluster reports all logs to a new controller", async () => {
  const { time, reports, reporter } = await reporterAmong(3);
  reporter.onSession();
  await time.advance(1);
  expect(reports.map(({ logs }) => logs.length)).toEqual([logCount, logCount]);
});

test("a broker of a large cluster reports its largest logs first, and the rest later", async () => {
  const { time, reports, reporter } = await reporterAmong(100);
  reporter.onSession();
  await time.advance(35_000);
  expect(reports.map(({ logs }) => logs.length)).toEqual([logCount, 100, logCount]);
  expect(reports[1]?.logs.every(({ sizeBytes }) => sizeBytes > logCount - 100)).toBe(true);
  expect(reports[1]?.freeBytes).toBe(1e8);
});

test("the surplus counts as free space, and not as the size of its log", async () => {
  const { reports } = await reporterAmong(1, () => 1_000);
  const sizes = reports[0]!.logs.map(({ sizeBytes }) => sizeBytes);
  expect([sizes.length, Math.max(...sizes)]).toEqual([2_000, 2_000]);
  expect(reports[0]?.freeBytes).toBe(1e8 + (1_000 * 1_001) / 2 + 2_000 * 1_000);
});
