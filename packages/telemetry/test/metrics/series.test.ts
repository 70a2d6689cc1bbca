import { deltaBetween, emptyImage, type Image } from "@sordini/metadata";
import type { Files } from "@sordini/storage";
import { expect, onTestFinished, test, vi } from "vitest";
import { systemClock, systemTimers } from "@sordini/platform/system";
import { DiskSpaceReader } from "../../src/metrics/disk-space.ts";
import { diskSpaceWaitMsMax, sliceLengthMax } from "../../src/metrics/limits.ts";
import { inSlices, labelsOf, type Lines } from "../../src/metrics/text.ts";
import { imageOf, reportOf, ScriptedBroker } from "./scripted-broker.ts";

const manager = "kafka_server_replicamanager";

test("label values are escaped", () => {
  expect(labelsOf({ group: 'a"} 1\nb\\', partition: 0 })).toBe(
    String.raw`{group="a\"} 1\nb\\",partition="0"}`,
  );
});

test.each(["node", "cluster"] as const)(
  "a scrape of the %s reads and writes a bounded number of partitions in each tick",
  async (scope) => {
    const count = 10_000;
    const neverDue = { ...systemTimers, after: () => ({ cancel: () => undefined }) };
    const orders = Array.from({ length: count }, () => ({}));
    using broker = new ScriptedBroker(imageOf({ orders }), neverDue);
    broker.reports.set(1, reportOf("billing", Array<number>(count).fill(0)));
    const ticks = [{ reads: 0, lines: 0 }];
    let lines = 0;
    let lagCount = 0;
    const soon = (callback: () => void): void => {
      ticks.push({ reads: broker.readCount, lines });
      broker.readCount = 0;
      lines = 0;
      setImmediate(callback);
    };
    function* counted(): Lines {
      for (const line of broker.lines(scope)) {
        lines += 1;
        yield line;
      }
    }
    const loop = { clock: { monotonicMs: () => 0 }, timers: { ...neverDue, soon } };
    for await (const slice of inSlices(counted(), loop)) {
      lagCount += slice.match(/^kafka_consumergroup_lag\{/gm)?.length ?? 0;
    }
    soon(() => undefined);
    expect(lagCount).toBe(count);
    expect(Math.max(...ticks.map(({ reads }) => reads))).toBe(128);
    expect(Math.max(...ticks.map((tick) => tick.lines))).toBe(128);
  },
);

test("a very long group id does not make the slices of a scrape large", async () => {
  const count = 100;
  using broker = new ScriptedBroker(imageOf({ orders: Array.from({ length: count }, () => ({})) }));
  broker.reports.set(1, reportOf('"'.repeat(10_000), Array<number>(count).fill(0)));
  const slices: string[] = [];
  const loop = { clock: systemClock, timers: systemTimers };
  for await (const slice of inSlices(broker.lines("node"), loop)) slices.push(slice);
  expect(Math.max(...slices.map(({ length }) => length))).toBeLessThan(2 * sliceLengthMax);
  const labels = `consumergroup="${'\\"'.repeat(10_000)}",topic="orders",partition="99"`;
  expect(slices.join("").includes(`kafka_consumergroup_lag{${labels}} 100\n`)).toBe(true);
});

test("O10: a replica that a move adds does not count as under-replicated", () => {
  const reassignment = { adding: [4], removing: [3], original: [1, 2, 3] };
  const moving = { replicas: [1, 2, 4, 3], reassignment };
  using broker = new ScriptedBroker(imageOf({ orders: [moving, { ...moving, isr: [1, 2] }] }));
  for (const scope of ["node", "cluster"] as const) {
    const samples = broker.scrape(scope);
    expect(samples.values("kafka_topic_partition_under_replicated_partition")).toEqual([0, 1]);
  }
  expect(broker.scrape().values(`${manager}_underreplicatedpartitions`)).toEqual([1]);
  expect(broker.scrape().values(`${manager}_reassigningpartitions`)).toEqual([2]);
});

test("a broker reports the size of every replica, but the ISR only where it leads", () => {
  const orders = [{ isr: [1] }, { isr: [1, 2] }, {}, { leader: 2, isr: [2] }];
  using broker = new ScriptedBroker(imageOf({ orders }));
  const samples = broker.scrape();
  expect(samples.values("kafka_log_log_size")).toHaveLength(4);
  expect(samples.values("kafka_topic_partition_in_sync_replica")).toEqual([1, 2, 3]);
  expect(samples.values("kafka_cluster_partition_underminisr")).toEqual([1, 0, 0]);
  expect(samples.values("kafka_cluster_partition_atminisr")).toEqual([0, 1, 0]);
  expect(samples.values(`${manager}_underminisrpartitioncount`)).toEqual([1]);
});

function changeImage(broker: ScriptedBroker, after: Image, isReplay = false): void {
  broker.recorder.onMetadata(deltaBetween({ before: broker.image, after }), { isReplay });
  broker.image = after;
}

test("a leader counts the ISR changes since its start", () => {
  const withIsr = (isr: number[], partitionEpoch: number) =>
    imageOf({ orders: [1, 2].map((leader) => ({ leader, isr, partitionEpoch })) });
  using broker = new ScriptedBroker(withIsr([1, 2, 3], 0));
  changeImage(broker, withIsr([1, 2], 1), true);
  changeImage(broker, withIsr([1, 2, 3], 2));
  changeImage(broker, withIsr([1, 2], 3));
  changeImage(broker, withIsr([1, 2, 3], 4));
  const samples = broker.scrape();
  expect(samples.values(`${manager}_isrshrinks_total`)).toEqual([1]);
  expect(samples.values(`${manager}_isrexpands_total`)).toEqual([2]);
});

test("requests for topics that do not exist create no series", () => {
  using broker = new ScriptedBroker(emptyImage);
  changeImage(broker, imageOf({ orders: [{}] }));
  for (const topicId of ["orders", "invented-1", "invented-2"]) {
    broker.recorder.onPartition("produce", {
      topicId,
      error: "CORRUPT_MESSAGE",
      fetchedBytes: 0,
      fetchedRecords: 0,
    });
  }
  const failed = "kafka_server_brokertopicmetrics_failedproducerequests_total";
  expect(broker.scrape().values(failed)).toEqual([1]);
  expect(broker.scrape().values("sordini_request_errors_total")).toEqual([3]);
  changeImage(broker, imageOf({}));
  expect(broker.scrape().values(failed)).toEqual([]);
});

test("a disk that hangs delays only one scrape, and is called only once", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const response = Promise.withResolvers<number>();
  const totalBytes = vi.fn(() => response.promise);
  const files = {
    totalBytes,
    freeBytes: async () => 5,
    reservedBytes: async () => 1,
  } as unknown as Files;
  const disk = new DiskSpaceReader("/data", { files, timers: systemTimers });
  const first = disk.read();
  await vi.advanceTimersByTimeAsync(diskSpaceWaitMsMax);
  expect([await first, await disk.read()]).toEqual([null, null]);
  expect(totalBytes).toHaveBeenCalledOnce();
  response.resolve(10);
  await vi.advanceTimersByTimeAsync(0);
  expect(await disk.read()).toEqual({ totalBytes: 10, usableBytes: 5, reservedBytes: 1 });
});
