import { crc32c, isFailure, type NodeId, sleep } from "@sordini/base";
import type { PeerCall } from "@sordini/broker";
import type { BackupSummary, TransactionVersion } from "@sordini/model";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test, vi } from "vitest";
import { batchOf, callFrom, valuesOf } from "@sordini/broker/test-client";
import { type NamedPartition, TransactionCluster } from "@sordini/broker/test-transaction-cluster";
import { objectStorageOf, type RemoteLimits } from "../src/feature.ts";
import { listBackupEntries } from "../src/format/backup-store.ts";
import { type Backup, getBackup } from "../src/format/index.ts";
import { storedPartitionsOf } from "../src/restore/read-partition.ts";
import { committedBatchesOf } from "./stored-batches.ts";
import { remoteOf, withStore } from "./with-store.ts";

const call = callFrom("test", 60_000);

/** Broker 1 coordinates transactions, 2 leads `a`, and 3 leads `b` and coordinates groups. */
async function start(limits: Partial<RemoteLimits> = { backupWaitMs: 2000, holdMsMax: 2000 }) {
  const store = new MemoryObjectStore();
  const brokerOptions = withStore(store, { retryMs: 100, ...limits });
  const cluster = await TransactionCluster.create({ brokerOptions });
  const { time, network } = cluster;
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "offsets.topic.num.partitions", value: "1" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await time.advance(10);
  await cluster.run(cluster.broker(1).groups.coordinatorOf("app", call));
  const partitions = [{ topic: "__consumer_offsets", partition: 0, replicas: [3] }];
  cluster.controller.run({
    kind: "alterReassignments",
    partitions,
    allowReplicationFactorChange: true,
    validateOnly: false,
  });
  await time.advance(100);
  await time.until(() => [1, 2, 3].every((id) => remoteOf(cluster.broker(id)).isVerified));
  const ports = { store, crc32c, timers: time };
  const backUp = async (brokerId = 1): Promise<Backup> => {
    const summary = await cluster.broker(brokerId).api.createBackup({}, call);
    if (isFailure<BackupSummary>(summary)) throw new Error(summary.message);
    return getBackup(ports, summary);
  };
  return {
    cluster,
    time,
    store,
    backUp,
    create: (brokerId?: NodeId) => cluster.run(backUp(brokerId)),
    /** Returns the values that a restore of the topic would have. */
    restored: async (backup: Backup, name: string): Promise<string[]> => {
      const topic = backup.topics.find((each) => each.name === name)!;
      const batches = committedBatchesOf(storedPartitionsOf(ports, backup, topic)[0]!, 0);
      const values: string[] = [];
      for await (const { bytes } of batches) values.push(...valuesOf(bytes));
      return values;
    },
    /** Delays each call between brokers by the milliseconds that `delayOf` returns. */
    delayCalls: (delayOf: (name: string, to: NodeId) => number) => {
      const nameOf = ({ request }: PeerCall) =>
        "method" in request ? request.method : request.kind;
      network.onPeerCalls = (to, calls, deliver) => {
        const delayMs = Math.max(...calls.map((each) => delayOf(nameOf(each), to)));
        if (delayMs === 0) deliver();
        else if (delayMs < Infinity) time.after(delayMs, deliver);
      };
    },
    write: ({ topicId, partition }: NamedPartition, value: string) =>
      new Promise((resolve) => {
        const partitions = [{ topicId, partition, leaderEpoch: -1, batches: batchOf([value]) }];
        const { api } = cluster.broker(cluster.state({ topicId, partition }).leader);
        void api.produce({ acks: -1, partitions, onResult: resolve }, call);
      }),
  };
}

/** Writes to both topics and commits an offset, but does not end the transaction. */
async function beginTransfer(cluster: TransactionCluster, version: TransactionVersion) {
  const producer = await cluster.producer(version);
  await producer.send(cluster.a, "debit");
  await producer.send(cluster.b, "credit");
  await sendOffset(cluster, producer, { version });
  return producer;
}

async function sendOffset(
  cluster: TransactionCluster,
  producer: Awaited<ReturnType<TransactionCluster["producer"]>>,
  { version, groupId = "app" }: { version: TransactionVersion; groupId?: string },
) {
  const partitions = [{ topic: "__consumer_offsets", partition: 0 }];
  if (version === 1) {
    await cluster.run(
      cluster.transactions.addPartitions({ ...producer.identity, partitions }, call),
    );
  }
  const offsets = [{ topic: "a", partition: 0, offset: 1, leaderEpoch: -1, metadata: "" }];
  const sender = { groupId, memberId: "", instanceId: null, generation: -1 };
  const transaction = { ...producer.identity, version };
  const command = {
    kind: "commitOffsets",
    ...sender,
    retentionMs: -1,
    offsets,
    transaction,
  } as const;
  const reply = await cluster.run(cluster.broker(3).groups.submit(command, call).reply);
  expect(reply).toMatchObject({ offsets: [{ failure: null }] });
}

test.each([
  { version: 1, result: "commit" },
  { version: 2, result: "commit" },
  { version: 2, result: "abort" },
  { version: 1, result: "open" },
] as const)("a transaction with missing markers: $result, version $version", async (each) => {
  const { cluster, time, create, restored, delayCalls, write } = await start();
  const producer = await beginTransfer(cluster, each.version);
  await cluster.run(write(cluster.b, "plain"));
  delayCalls((name, to) => (name === "marker" && to === 3 ? Infinity : 0));
  if (each.result !== "open") await producer.end(each.result);
  await time.advance(10);
  const backup = await create();
  const ifCommitted = <T>(item: T) => (each.result === "commit" ? [item] : []);
  expect(await cluster.contentOf(cluster.b)).toEqual(["credit", "plain"]);
  expect(backup).toMatchObject({ problems: [], groups: ifCommitted({ offsets: [{ offset: 1 }] }) });
  expect(await restored(backup, "a")).toEqual(ifCommitted("debit"));
  expect(await restored(backup, "b")).toEqual([...ifCommitted("credit"), "plain"]);
});

test.each([1, 2] as const)(
  "two commits lack markers in one partition, version %i",
  async (version) => {
    const { cluster, time, create, restored, delayCalls } = await start();
    const producers = [];
    for (const id of ["open", "first", "aborted", "second"]) {
      const producer = await cluster.producer(version, { id });
      await producer.send(cluster.b, `earlier ${id}`);
      await producer.end("commit");
      producers.push({ id, producer });
    }
    await time.advance(10);
    for (const { id, producer } of producers) {
      for (const topic of [cluster.a, cluster.b]) await producer.send(topic, id);
      await sendOffset(cluster, producer, { version, groupId: id });
    }
    delayCalls((name, to) => (name === "marker" && to === 3 ? Infinity : 0));
    for (const { id, producer } of producers.slice(1)) {
      expect(await producer.end(id === "aborted" ? "abort" : "commit")).toBeNull();
    }
    const backup = await create();
    const ids = producers.map(({ id }) => id);
    expect((await cluster.contentOf(cluster.b)).slice(-ids.length)).toEqual(ids);
    expect(backup.problems).toEqual([]);
    const committed = ["first", "second"];
    expect(await restored(backup, "a")).toEqual(committed);
    expect(await restored(backup, "b")).toEqual([
      ...ids.map((id) => `earlier ${id}`),
      ...committed,
    ]);
    expect(backup.groups.map(({ groupId }) => groupId).sort()).toEqual(committed);
  },
);

test("a transaction that commits between the cut and the uploads is absent", async () => {
  const { cluster, time, backUp, restored, delayCalls } = await start();
  const producer = await beginTransfer(cluster, 2);
  let isCut = false;
  delayCalls((name) => {
    isCut ||= name === "uploadCut";
    return name === "uploadCut" || name === "readCutGroups" ? 500 : 0;
  });
  const running = backUp();
  await time.until(() => isCut);
  expect(await producer.end("commit")).toBeNull();
  const backup = await cluster.run(running);
  expect(backup).toMatchObject({ problems: [], groups: [] });
  expect([await restored(backup, "a"), await restored(backup, "b")]).toEqual([[], []]);
});

test("a transaction whose abort marker is not replicated yet is absent", async () => {
  const { cluster, create, restored } = await start();
  const producer = await beginTransfer(cluster, 2);
  cluster.network.cut(2, 3);
  await producer.end("abort");
  await cluster.time.advance(10);
  expect(await restored(await create(), "a")).toEqual([]);
});

test.each([20, 120])("no effect precedes its cause if one hold is %i ms late", async (lateMs) => {
  const { cluster, create, restored, delayCalls, write } = await start();
  cluster.network.latencyMs = 2;
  delayCalls((name, to) => (name === "holdCut" && to === 3 ? lateMs : 0));
  const load = { isRunning: true };
  const writing = (async () => {
    while (load.isRunning) for (const topic of [cluster.a, cluster.b]) await write(topic, "x");
  })();
  await cluster.time.advance(30);
  const backup = await create();
  load.isRunning = false;
  await cluster.run(writing);
  const [causes, effects] = [await restored(backup, "a"), await restored(backup, "b")];
  expect(backup.problems).toEqual([]);
  expect(effects.length).toBeGreaterThan(0);
  expect([0, 1]).toContain(causes.length - effects.length);
});

test("a hold ends after 50 ms if the broker that creates the backup falls silent", async () => {
  const { cluster, time, backUp, delayCalls, write } = await start();
  let isHeld = false;
  delayCalls((name) => {
    isHeld ||= name === "releaseCut";
    return isHeld ? Infinity : 0;
  });
  const running = backUp();
  await time.until(() => isHeld);
  const startMs = time.monotonicMs();
  const waitedMs = await cluster.run(
    write(cluster.a, "x").then(() => time.monotonicMs() - startMs),
  );
  expect(waitedMs).toBeGreaterThan(30);
  expect(waitedMs).toBeLessThanOrEqual(50);
  delayCalls(() => 0);
  expect((await cluster.run(running)).problems).toEqual([]);
});

test("a topic that is created during a hold is held too, and is empty in the backup", async () => {
  const { cluster, time, backUp, delayCalls, write } = await start();
  let isHeld = false;
  delayCalls((name, to) => {
    if (name === "probeCut") return 100;
    isHeld ||= name === "holdCut";
    return name === "holdCut" && to === 3 ? 200 : 0;
  });
  const running = backUp();
  await time.until(() => isHeld);
  const topic = await cluster.named("c", [2]);
  let isAcknowledged = false;
  void write(topic, "x").then(() => (isAcknowledged = true));
  await time.advance(50);
  expect(isAcknowledged).toBe(false);
  const { topics, problems } = await cluster.run(running);
  expect({ problems, isAcknowledged }).toEqual({ problems: [], isAcknowledged: true });
  expect(topics.find(({ name }) => name === "c")).toMatchObject({ partitions: [{ end: 0 }] });
});

test("a backup fails with advice if even the longest holds expire", async () => {
  const { create, delayCalls } = await start();
  delayCalls((name) => (name === "releaseCut" ? 2100 : 0));
  await expect(create()).rejects.toThrow(/within 2000 ms: .* slow network/);
});

test("a leader that changes during the hold causes another cut", async () => {
  const { cluster, create, restored, delayCalls, write } = await start();
  await cluster.run(write(cluster.a, "x"));
  let holdCount = 0;
  delayCalls((name, to) => {
    if (name === "holdCut" && to === 3 && ++holdCount === 1) cluster.controller.fence(2);
    return 0;
  });
  const backup = await create();
  expect(holdCount).toBeGreaterThan(1);
  expect(backup.problems).toEqual([]);
  expect(await restored(backup, "a")).toEqual(["x"]);
});

test("a backup is complete despite slow links and topics that come and go", async () => {
  const { cluster, backUp } = await start();
  cluster.network.latencyMs = 80;
  const backups: Backup[] = [];
  const running = backUp().then((backup) => backups.push(backup));
  for (let i = 0; backups.length === 0 && i < 500; i++) {
    await cluster.topic(`t${i}`, { replicas: [1 + (i % 3)] });
    if (i >= 5) cluster.deleteTopic(`t${i - 5}`);
    await cluster.time.advance(60);
  }
  expect(backups).toMatchObject([{ problems: [] }]);
  await running;
  expect(JSON.stringify(cluster.log.lines)).not.toContain("is void");
});

test("a frozen broker costs only its own partitions, whose users the backup names", async () => {
  const { cluster, create, restored, delayCalls } = await start();
  const producer = await beginTransfer(cluster, 2);
  let holdCount = 0;
  delayCalls((name, to) => {
    if (name === "holdCut") holdCount += 1;
    return to === 2 ? Infinity : 0;
  });
  await producer.end("commit");
  const backup = await create();
  expect(backup.gaps).toMatchObject([
    { topics: ["a"], groups: ["app"], transactions: ["payments"] },
  ]);
  expect(backup.problems).toEqual([
    "a-0 ends at offset 0: Broker 2 did not respond within 1000 ms " +
      '(affected groups: "app"; transactions: "payments")',
  ]);
  expect(await restored(backup, "b")).toEqual(["credit"]);
  expect(holdCount).toBe(2);
});

test("a missing transaction coordinator matters only while markers are missing", async () => {
  const { cluster, create, delayCalls } = await start();
  const producer = await beginTransfer(cluster, 2);
  delayCalls((name, to) => (name === "probeCut" && to === 1 ? 1100 : 0));
  const gap = { kind: "transactions", topics: ["a", "b"], groups: ["app"] };
  expect((await create(2)).gaps).toMatchObject([gap]);
  await producer.end("commit");
  expect((await create(2)).problems).toEqual([]);
});

test("offsets that lack only their marker make a gap in the topic that was read", async () => {
  const { cluster, create, delayCalls } = await start();
  await sendOffset(cluster, await cluster.producer(2), { version: 2 });
  delayCalls((name, to) => (name === "probeCut" && to === 1 ? 1100 : 0));
  expect((await create(2)).gaps).toMatchObject([{ kind: "transactions", topics: ["a"] }]);
});

test("records that are deleted between the cut and the upload are in the backup", async () => {
  const { cluster, create, restored, delayCalls, write } = await start();
  for (const value of ["1", "2"]) await cluster.run(write(cluster.a, value));
  delayCalls((name, to) => {
    if (name !== "uploadCut" || to !== 2) return 0;
    void cluster.at(2).deleteRecords([{ ...cluster.a, leaderEpoch: -1, beforeOffset: 2 }], call);
    return 200;
  });
  expect(await restored(await create(), "a")).toEqual(["1", "2"]);
});

test("a topic that is deleted between the cut and its upload is a gap", async () => {
  const { cluster, create, delayCalls, write } = await start();
  const topics: NamedPartition[] = [];
  for (let i = 0; i < 10; i++) topics.push(await cluster.named(`t${i}`, [2]));
  let deletedCount = 0;
  delayCalls((name, to) => {
    if (to !== 2) return 0;
    if (name === "probeCut") void write(topics[deletedCount]!, "x");
    if (name === "uploadCut") cluster.deleteTopic(`t${deletedCount++}`);
    return 10;
  });
  const { gaps } = await create();
  expect(gaps).toMatchObject([{ topics: [`t${deletedCount - 1}`] }]);
});

test("a partition that stays offline delays only the first backup", async () => {
  const { cluster, time, create, delayCalls } = await start();
  await cluster.named("c", [2]);
  cluster.killAndFence(2);
  await create();
  let holdCount = 0;
  delayCalls((name) => {
    if (name === "holdCut") holdCount += 1;
    return 0;
  });
  const startMs = time.monotonicMs();
  expect((await create()).gaps).toMatchObject([{ topics: ["c"] }]);
  expect(holdCount).toBe(1);
  expect(time.monotonicMs() - startMs).toBeLessThan(1000);
});

test("health reports cuts that keep failing, until one succeeds", async () => {
  const { cluster, time, delayCalls } = await start();
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "sordini.backup.interval.ms", value: "1000" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  const feature = objectStorageOf(cluster.broker(1))!;
  const hasError = () => feature.statistics()?.backups.error !== null;
  delayCalls((name) => (name === "releaseCut" ? 2100 : 0));
  await time.until(hasError, 60_000);
  expect(await cluster.run(cluster.broker(1).api.describeBrokerHealth({}, call))).toMatchObject({
    objectStore: { backups: { error: expect.stringContaining("Cannot pause the commits") } },
  });
  delayCalls(() => 0);
  await time.until(() => !hasError(), 10_000);
});

test("a backup is complete if calls take 4 seconds and metadata takes 10", async () => {
  const { cluster, time, backUp, restored, delayCalls } = await start({});
  await (await beginTransfer(cluster, 2)).end("commit");
  delayCalls((name) => (name === "readCutGroups" ? 3000 : 4000));
  for (const id of [1, 2, 3]) {
    const { sync } = remoteOf(cluster.broker(id)).context;
    const barrier = sync.barrier.bind(sync);
    vi.spyOn(sync, "barrier").mockImplementation(async (timeoutMs) => {
      await sleep(time, Math.min(timeoutMs, 10_000));
      return timeoutMs > 10_000 && barrier(timeoutMs - 10_000);
    });
  }
  const running = backUp();
  await time.advance(60_000);
  const backup = await cluster.run(running);
  expect(backup).toMatchObject({ problems: [], groups: [{ groupId: "app" }] });
  expect(await restored(backup, "a")).toEqual(["debit"]);
});

test("a backup waits longer for a slow upload than for a failing one", async () => {
  const { cluster, time, store, create, write } = await start();
  await cluster.run(write(cluster.a, "x"));
  store.onCall = ({ name }) => (name.endsWith(".data") ? "unavailable" : undefined);
  const startMs = time.monotonicMs();
  expect((await create()).gaps).toMatchObject([{ topics: ["a"] }]);
  expect(time.monotonicMs() - startMs).toBeLessThan(9000);
  store.onCall = () => undefined;
  await create();
  await cluster.run(write(cluster.a, "y"));
  store.onCall = ({ name }) => (name.endsWith(".data") ? sleep(time, 9000) : undefined);
  expect((await create()).problems).toEqual([]);
});

test("a silent broker does not use up the time of a backup before a deletion", async () => {
  const { cluster, time, store, restored, delayCalls, write } = await start({});
  await cluster.run(write(cluster.a, "last"));
  delayCalls((name, to) => (name === "probeCut" && to === 3 ? Infinity : 0));
  const command = { kind: "deleteTopics", names: ["a"], topicIds: [] } as const;
  await cluster.run(cluster.broker(1).api.deleteTopics(command, callFrom("test", 5_000)));
  await time.advance(60_000);
  const ports = { store, crc32c, timers: time };
  const [entry] = await listBackupEntries(ports, cluster.broker(1).metadata.clusterId);
  expect(await restored(await getBackup(ports, entry!), "a")).toEqual(["last"]);
});

test("a slow, degraded broker does not hold up the commits of the others", async () => {
  const { cluster, create, delayCalls } = await start({ backupWaitMs: 2000 });
  const { brokerEpoch } = cluster.controller.image.brokers.get(3)!;
  cluster.controller.run({ kind: "degradeBroker", brokerId: 3, brokerEpoch, reason: "it is slow" });
  const held = new Set<NodeId>();
  delayCalls((name, to) => {
    if (name === "holdCut") held.add(to);
    return to === 3 ? 1500 : 0;
  });
  await create();
  expect([...held]).toEqual([2]);
});

test("commits resume within 2 s if the directing broker dies after one slow probe", async () => {
  const { cluster, time, delayCalls, write } = await start({});
  let isHeld = false;
  delayCalls((name, to) => {
    isHeld ||= name === "holdCut";
    if (name === "probeCut") return to === 3 ? 5000 : 0;
    return name === "holdCut" ? 0 : Infinity;
  });
  void cluster.broker(1).api.createBackup({}, call);
  await time.until(() => isHeld, 20_000);
  cluster.killAndFence(1);
  const startMs = time.monotonicMs();
  await cluster.run(write(cluster.a, "x"));
  expect(time.monotonicMs() - startMs).toBeLessThan(2100);
});

test("a deletion saves the last records of a slow leader that is degraded", async () => {
  const { cluster, delayCalls, write } = await start({});
  await cluster.run(write(await cluster.named("c", [3]), "last"));
  const { brokerEpoch } = cluster.controller.image.brokers.get(3)!;
  cluster.controller.run({ kind: "degradeBroker", brokerId: 3, brokerEpoch, reason: "it is slow" });
  delayCalls((_, to) => (to === 3 ? 1500 : 0));
  const command = { kind: "deleteTopics", names: ["c"], topicIds: [] } as const;
  const reply = await cluster.run(cluster.broker(1).api.deleteTopics(command, call));
  expect(reply).toMatchObject({ topics: [{ name: "c" }] });
  expect(JSON.stringify(reply)).not.toMatch(/warning|error/);
});
