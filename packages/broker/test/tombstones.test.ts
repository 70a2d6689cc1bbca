import { crc32c, type NodeId } from "@sordini/base";
import { topicByName, type TopicImage } from "@sordini/metadata";
import { BatchBuilder, iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { coordinatorPartitionOf } from "../src/index.ts";
import { TestCluster } from "./cluster.ts";
import { GroupClient } from "./group-member.ts";
import { Mover } from "./moving-cluster.ts";

const backoffMs = 100;
const retentionMs = 500;
/** Long enough for every replica to clean, for the retention to pass, and for the removal. */
const removalMs = 4 * retentionMs + 10 * backoffMs;
const warning = "Tombstones are kept until every replica has compacted past them";

/** Creates a compacted partition. By default, a pause of 5 ms starts a new segment. */
async function start(replicas: readonly NodeId[], more: Readonly<Record<string, string>> = {}) {
  const cluster = await TestCluster.start(replicas);
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "log.cleaner.backoff.ms", value: `${backoffMs}` }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  const configs = {
    "cleanup.policy": "compact",
    "segment.ms": "1",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": `${retentionMs}`,
    "min.insync.replicas": "1",
    ...more,
  };
  const ref = await cluster.topic("flights", { replicas, configs });
  const logOf = (id: NodeId) => [...cluster.broker(id).replicas][0]?.log as PartitionLog;

  const write = async (key: string, value: string | null): Promise<void> => {
    const builder = new BatchBuilder({ bytesMax: 1 << 20 });
    builder.append({ key, value }, 1000);
    const leader = cluster.at(cluster.state(ref).leader);
    const { responses } = leader.sendBatches(ref, builder.build({ crc32c }));
    await cluster.time.until(() => responses.length > 0);
    expect(responses[0]).not.toHaveProperty("error");
    await cluster.time.advance(5);
  };

  /** Every `key=value` in a replica's log. */
  const contents = async (id: NodeId): Promise<string[]> => {
    const log = logOf(id);
    const found: string[] = [];
    const text = (bytes: Uint8Array | null) => bytes && new TextDecoder().decode(bytes);
    for (let offset = log.logStart; offset < log.logEnd;) {
      const reading = log.read({ offset, bytesMax: 1 << 20, end: log.logEnd });
      // A large read may wait for a tick of the virtual event loop.
      const [read] = await Promise.all([reading, cluster.time.settle()]);
      for (const chunk of read.recordSets) {
        for (const batch of iterateBatches(chunk)) {
          for (const { key, value } of iterateRecords(recordBytesOf(chunk, batch), batch.header)) {
            found.push(`${text(key)}=${text(value)}`);
          }
        }
      }
      offset = read.nextOffset;
    }
    return found;
  };

  const rejoin = async (id: NodeId): Promise<void> => {
    await cluster.startBroker(id);
    await cluster.time.until(() => cluster.state(ref).isr.includes(id));
  };
  return { cluster, ref, logOf, write, contents, rejoin };
}

/** Broker 3 has `gone=old` and is down. The others have the tombstone in a sealed segment. */
async function startWithAbsentReplica() {
  const started = await start([1, 2, 3]);
  await started.write("gone", "old");
  started.cluster.killAndFence(3);
  await started.write("gone", null);
  await started.write("other", "1");
  await started.cluster.time.advance(removalMs);
  return started;
}

test("a tombstone stays while a replica is absent, and the leader logs which one", async () => {
  const { cluster, contents, rejoin } = await startWithAbsentReplica();
  for (const id of [1, 2]) expect(await contents(id)).toEqual(["gone=null", "other=1"]);
  const warnings = cluster.log.lines.filter(({ message }) => message === warning);
  const advice = expect.stringContaining("Start the brokers");
  expect(warnings).toMatchObject([{ fields: { partition: "flights-0", waitingFor: [3], advice } }]);

  await rejoin(3);
  await cluster.time.advance(removalMs);
  for (const id of [1, 2, 3]) expect(await contents(id)).toEqual(["other=1"]);
});

test("health reports paused compaction and tombstones until they resume", async () => {
  const { cluster, write, rejoin } = await startWithAbsentReplica();
  const paused = async () => {
    const findings = cluster.broker(1).checkHealth();
    await cluster.time.advance(10_000);
    return (await findings).find(({ code }) => code === "work-paused")?.message;
  };
  cluster.disks.get(2)!.free = 1 << 20;
  for (const value of ["2", "3"]) await write("other", value);
  expect(await paused()).toBeUndefined();
  await cluster.time.advance(60_000);
  expect(await paused()).toMatch(
    /^Compaction fails on broker 2: flights-0 .* Tombstones .*flights-0 \(waiting for broker 3\)/,
  );
  cluster.disks.get(2)!.free = 1 << 30;
  await rejoin(3);
  await cluster.time.advance(removalMs);
  expect(await paused()).toBeUndefined();
});

test("a replica that only waits for min.compaction.lag.ms is not reported", async () => {
  const { cluster, logOf, write, contents } = await start([1, 2], {
    "segment.ms": "3600000",
    "min.compaction.lag.ms": "100000",
    "message.timestamp.type": "LogAppendTime",
  });
  await write("gone", null);
  logOf(1).sealBelow(1); // Broker 2 keeps the tombstone in the same segment as the next record.
  await cluster.time.advance(90_000);
  await write("other", "1");
  await cluster.time.advance(80_000);
  expect([logOf(1).cleanedEnd, logOf(2).cleanedEnd]).toEqual([1, 0]);
  const findings = cluster.broker(1).checkHealth();
  await cluster.time.advance(20_000 + removalMs);
  expect((await findings).map(({ code }) => code)).not.toContain("work-paused");
  expect(cluster.log.lines.map(({ message }) => message)).not.toContain(warning);
  for (const id of [1, 2]) expect(await contents(id)).toEqual(["other=1"]);
});

test("a new leader, and a restarted one, also wait for the absent replica", async () => {
  const { cluster, ref, contents, rejoin } = await startWithAbsentReplica();
  for (const id of [1, 2]) {
    await cluster.shutdown(id);
    await rejoin(id);
    expect(cluster.state(ref).leader).not.toBe(id);
    await cluster.time.advance(removalMs);
    expect(await contents(id)).toEqual(["gone=null", "other=1"]);
  }
  await rejoin(3);
  await cluster.time.advance(removalMs);
  for (const id of [1, 2, 3]) expect(await contents(id)).toEqual(["other=1"]);
});

test("the retention starts when the last replica has removed the value", async () => {
  const { cluster, logOf, contents, rejoin } = await startWithAbsentReplica();
  await rejoin(3);
  await cluster.time.until(() => logOf(3).cleanedEnd >= 2);
  await cluster.time.advance(retentionMs - 1);
  for (const id of [1, 2, 3]) expect(await contents(id)).toEqual(["gone=null", "other=1"]);
});

test("a replica that has the tombstone in its active segment rolls it", async () => {
  const { cluster, write, contents, rejoin } = await start([1, 2], { "segment.ms": "60000" });
  cluster.killAndFence(2);
  await write("gone", "old");
  await write("gone", null);
  await cluster.time.stall(61_000);
  await cluster.time.advance(2_000);
  await write("other", "1");
  await rejoin(2); // It copies everything into one segment, and the partition is idle from now on.
  await cluster.time.advance(removalMs);
  for (const id of [1, 2]) expect(await contents(id)).toEqual(["other=1"]);

  // The new active segment is empty, so no file exists for it. Recovery must cope with that.
  cluster.losePower(2);
  cluster.controller.fence(2);
  await rejoin(2);
  await write("other", "2");
  await cluster.shutdown(2);
  await rejoin(2);
  expect((await contents(2)).at(-1)).toBe("other=2");
});

test("a replica that is rebuilt from empty has to clean again", async () => {
  const { cluster, write, contents, rejoin, logOf } = await startWithAbsentReplica();
  expect(logOf(2).cleanedEnd).toBe(2);
  cluster.killAndFence(2);
  cluster.disks.delete(2);
  await rejoin(2);
  cluster.killAndFence(2); // It has attached with an empty log and has not cleaned since.
  await rejoin(3);
  await write("other", "2");
  await cluster.time.advance(removalMs);
  expect(await contents(1)).toContain("gone=null");
});

test("a replica that is rolled back removes a deleted value again at once", async () => {
  const configs = { "delete.retention.ms": "60000" };
  const { cluster, write, contents, rejoin } = await start([1, 2, 3], configs);
  await write("gone", "old");
  await write("gone", null);
  const backup = (cluster.disks.get(3) as MemoryFiles).image();
  await write("other", "1");
  await cluster.time.advance(5 * backoffMs);
  cluster.killAndFence(3);
  cluster.disks.set(3, new MemoryFiles(backup));
  const resource = { type: "topic", name: "flights" } as const;
  const changes = [{ resource, key: "min.cleanable.dirty.ratio", value: "1" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await rejoin(3);
  await cluster.time.advance(5 * backoffMs);
  expect(await contents(3)).toEqual(["gone=null", "other=1"]);
});

test.each(["a failover", "a power failure", "a shutdown"])(
  "a rolled-back replica that leads after %s serves no value whose tombstone is gone",
  async (event) => {
    const configs = { "min.insync.replicas": "2" };
    const { cluster, ref, write, contents, rejoin } = await start([1, 2, 3], configs);
    const setBackoff = (ms: number) => {
      const resource = { type: "cluster", name: "" } as const;
      const changes = [{ resource, key: "log.cleaner.backoff.ms", value: `${ms}` }];
      cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    };
    await write("gone", "old");
    await write("gone", null);
    await write("other", "1");
    const backup = (cluster.disks.get(1) as MemoryFiles).image();
    await cluster.time.advance(removalMs);
    expect(await contents(2)).toEqual(["other=1"]);
    setBackoff(600_000);
    cluster.killAndFence(3);
    if (event === "a shutdown") await cluster.shutdown(2);
    if (event === "a power failure") {
      cluster.losePower(2);
      cluster.controller.fence(2);
    }
    cluster.killAndFence(1);
    cluster.disks.set(1, new MemoryFiles(backup));
    if (event === "a failover") {
      await rejoin(1);
      cluster.killAndFence(2);
    } else {
      await cluster.startBroker(1);
      await cluster.electAlone(ref, 1);
      await rejoin(2);
    }
    await cluster.time.advance(backoffMs);

    const leader = cluster.at(1);
    expect(await contents(1)).toContain("gone=old");
    expect(await leader.fetch(ref)).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
    expect(await leader.fetch(ref, { offset: 2 })).toMatchObject({ nextOffset: 3 });
    const waiting = leader.poll(ref, { maxWaitMs: 20_000 });
    setBackoff(backoffMs);
    await cluster.time.advance(3 * backoffMs);
    expect(waiting.response?.[0]).toHaveProperty("recordSets");
    expect(await contents(1)).not.toContain("gone=old");
  },
);

test.each([
  [{ type: "cluster", name: "" }, "log.cleaner.enable", "false"],
  [{ type: "topic", name: "flights" }, "min.compaction.lag.ms", `${2 ** 50}`],
] as const)("a repair ignores %j %s, but spares later records", async (resource, key, value) => {
  const { cluster, write, contents, rejoin } = await start([1, 2]);
  await write("gone", "old");
  await write("gone", null);
  const backup = (cluster.disks.get(2) as MemoryFiles).image();
  await write("other", "1");
  await cluster.time.advance(removalMs);
  const changes = [{ resource, key, value }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await write("other", "2");
  await write("other", "3");
  cluster.killAndFence(2);
  cluster.disks.set(2, new MemoryFiles(backup));
  await rejoin(2);
  await cluster.time.advance(2 * backoffMs);
  expect(await contents(2)).toEqual(["gone=null", "other=1", "other=2", "other=3"]);
});

/** Broker 1 leads alone with `gone=old`. Broker 2 has removed its tombstone and is down. */
async function startWithRolledBackLeader(paddingCount = 0) {
  const started = await start([1, 2], { "min.insync.replicas": "1" });
  const { cluster, write, contents, rejoin } = started;
  const mover = new Mover(cluster);
  await write("gone", "old");
  for (let i = 0; i < paddingCount; i++) await write(`${i}`, "x".repeat(100_000));
  await write("gone", null);
  const backup = (cluster.disks.get(1) as MemoryFiles).image();
  for (const id of [1, 2]) started.logOf(id).sealBelow(paddingCount + 2);
  await cluster.time.advance(removalMs);
  expect(await contents(2)).toHaveLength(paddingCount);
  mover.set("log.cleaner.backoff.ms", 600_000);
  for (const id of [2, 1]) cluster.killAndFence(id);
  cluster.disks.set(1, new MemoryFiles(backup));
  await rejoin(1);
  await cluster.startBroker(3);
  return { ...started, mover };
}

test.each([1, 3])(
  "broker %i hides a resurrected value once an intact replica is back",
  async (id) => {
    const { cluster, ref, mover, contents, rejoin } = await startWithRolledBackLeader();
    mover.start(ref, [1, 3, 2]);
    await cluster.time.until(() => cluster.state(ref).isr.includes(3));
    await rejoin(2);
    if (id === 3) cluster.killAndFence(1);
    await cluster.time.advance(backoffMs);
    expect(await contents(id)).toContain("gone=old");
    expect(await cluster.at(id).fetch(ref)).toMatchObject({ error: "OFFSET_NOT_AVAILABLE" });
    await cluster.time.advance(3 * backoffMs);
    expect(await contents(id)).toEqual(["gone=null"]);
    expect(await cluster.at(id).fetch(ref)).toMatchObject({ nextOffset: 2 });
  },
);

test("a new replica drops a resurrected value whose tombstone its next leader lacks", async () => {
  const { cluster, ref, mover, contents, rejoin, logOf } = await startWithRolledBackLeader(20);
  await rejoin(2);
  mover.setRate(100);
  mover.start(ref, [1, 2, 3]);
  await cluster.time.until(() => (mover.logOn(3, ref)?.logEnd ?? 0) > 0);
  cluster.killAndFence(1);
  expect(logOf(3).logEnd).toBeLessThan(20);
  mover.setRate(100_000);
  await cluster.time.until(() => cluster.state(ref).isr.includes(3));
  expect((await contents(3)).filter((each) => each.startsWith("gone"))).toEqual([]);
});

test("a truncation durably lowers the cleaned-by-all offset", async () => {
  const { cluster, ref, logOf, write } = await start([1]);
  for (const key of ["a", "b", "c"]) await write(key, "1");
  await cluster.time.until(() => logOf(1).cleanedByAll.offset === 2);
  await cluster.shutdown(1);
  await cluster.change(1, ref, (log) => log.truncateTo(1));
  expect(cluster.disks.get(1)?.paths().join()).toContain("cleaned-by-all-1");
});

test("a power failure does not make a log seem to be rolled back", async () => {
  const { cluster, logOf, write } = await start([1], { "delete.retention.ms": "60000" });
  for (const value of ["1", "2", "3"]) await write("key", value);
  await cluster.time.until(() => logOf(1).cleanedByAll.offset === 2);
  cluster.losePower(1);
  cluster.controller.fence(1);
  await cluster.startBroker(1);
  expect([logOf(1).cleanedEnd, logOf(1).cleanedByAll.offset]).toEqual([2, 2]);
});

test("an idle log drops its tombstones after a restart, and is not cleaned again", async () => {
  const { cluster, logOf, write, contents, rejoin } = await start([1]);
  await write("gone", null);
  await write("other", "1");
  await cluster.time.until(() => logOf(1).cleanedEnd > 0);
  await cluster.shutdown(1);
  await rejoin(1);
  await cluster.time.advance(removalMs);
  expect(await contents(1)).toEqual(["other=1"]);
  const passes = () =>
    cluster.log.lines.filter(({ message }) => message === "Cleaned a log").length;
  const before = passes();
  await cluster.time.advance(removalMs);
  expect(passes()).toBe(before);
});

test("only a compaction pass that removes records is an event", async () => {
  const { cluster, logOf, write } = await start([1]);
  const events = () => cluster.log.lines.filter(({ fields }) => fields.event === "log.compacted");
  for (const key of ["a", "b", "c"]) await write(key, "1");
  await cluster.time.advance(removalMs);
  expect(logOf(1).cleanedEnd).toBeGreaterThan(0);
  expect(events()).toEqual([]);
  for (const key of ["a", "d"]) await write(key, "2");
  await cluster.time.advance(removalMs);
  expect(events()).toMatchObject([{ fields: { topic: "flights", partition: 0 } }]);
});

test("a deleted offset stays deleted when an absent replica becomes coordinator", async () => {
  const { cluster } = await start([1, 2, 3]);
  const settle = async <T>(pending: Promise<T>): Promise<T> => {
    let isSettled = false;
    void pending.finally(() => (isSettled = true));
    await cluster.time.until(() => isSettled);
    await cluster.time.advance(5);
    return pending;
  };
  const configure = (name: string, configs: Record<string, string>) => {
    const resource = { type: "topic", name } as const;
    const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  };
  await cluster.topic("other", { replicas: [1, 2, 3] });
  const client = new GroupClient(cluster, "readers");
  await settle(client.find());
  configure("__consumer_offsets", {
    "segment.ms": "1",
    "min.cleanable.dirty.ratio": "0.01",
    "delete.retention.ms": `${retentionMs}`,
  });
  const { topicId, partitions } = topicByName(
    cluster.controller.image,
    "__consumer_offsets",
  ) as TopicImage;
  const ref = { topicId, partition: coordinatorPartitionOf("readers", partitions.size) };
  const [first, second, absent] = cluster.state(ref).replicas as [NodeId, NodeId, NodeId];
  const tombstonesOn = (id: NodeId) =>
    [...cluster.broker(id).replicas].find(
      ({ name }) => name === `__consumer_offsets-${ref.partition}`,
    )?.log?.tombstones;
  const rejoin = async (id: NodeId): Promise<void> => {
    await cluster.startBroker(id);
    await cluster.time.until(() => cluster.state(ref).isr.includes(id));
  };

  expect(await settle(client.commit("flights", 7))).toBeNull();
  expect(await settle(client.commit("other", 1))).toBeNull();
  cluster.killAndFence(absent);
  const offsets = [{ topic: "flights", partition: 0 }];
  await settle(client.send({ kind: "deleteOffsets", groupId: "readers", offsets }));
  expect(await settle(client.commit("other", 2))).toBeNull();
  await cluster.time.advance(removalMs);
  expect(tombstonesOn(first)?.held).toBeTruthy();

  await rejoin(absent);
  await cluster.time.advance(removalMs);
  for (const id of [first, second, absent]) {
    expect(tombstonesOn(id)).toEqual({ held: null, expiresAtMs: null });
  }
  for (const id of [first, second]) cluster.killAndFence(id);
  await rejoin(first);
  expect(await settle(client.committed("flights"))).toBeNull();
  expect(await settle(client.committed("other"))).toBe(2);
  expect(client.coordinator).toBe(absent);
});
