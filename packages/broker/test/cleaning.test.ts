import { crc32c } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { BatchBuilder, iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import { expect, test } from "vitest";
import { callFrom, type Idempotence, type Sent, type TestClient } from "./client.ts";
import { TestCluster } from "./cluster.ts";

/** Each batch gets its own segment, as long as some time passes between batches. */
const compacted = { "cleanup.policy": "compact", "segment.ms": "1" };
const backoffMs = 15_000;

function keyedBatch(records: Readonly<Record<string, string | null>>, producer?: Idempotence) {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  for (const [key, value] of Object.entries(records)) builder.append({ key, value }, 1000);
  return builder.build(producer === undefined ? { crc32c } : { crc32c, producer });
}

/** An idempotent producer that sends one batch at a time. */
class KeyedProducer {
  readonly #cluster: TestCluster;
  readonly #ref: PartitionRef;
  #baseSequence = 0;
  /** The batches that were produced, with their offsets. */
  readonly sent: { readonly batch: Uint8Array; readonly baseOffset: number }[] = [];

  constructor(cluster: TestCluster, ref: PartitionRef) {
    this.#cluster = cluster;
    this.#ref = ref;
  }

  async produce(nodeId: number, records: Readonly<Record<string, string | null>>): Promise<void> {
    const producer = { id: 7, epoch: 0, baseSequence: this.#baseSequence };
    this.#baseSequence += Object.keys(records).length;
    const batch = keyedBatch(records, producer);
    const response = await this.send(nodeId, batch);
    if ("error" in response) throw new Error(`${response.error}: ${response.message}`);
    this.sent.push({ batch, baseOffset: response.baseOffset });
    await this.#cluster.time.advance(5);
  }

  async send(nodeId: number, batch: Uint8Array): Promise<Sent["responses"][number]> {
    const { responses } = this.#cluster.at(nodeId).sendBatches(this.#ref, batch.slice());
    await this.#cluster.time.until(() => responses.length > 0);
    return responses[0]!;
  }
}

/** Returns `offset:key=value` for each record that a consumer reads, starting at `from`. */
async function read(client: TestClient, ref: PartitionRef, from = 0): Promise<string[]> {
  const found: string[] = [];
  for (let offset = from; ;) {
    const result = await client.fetch(ref, { offset });
    if ("error" in result) throw new Error(`${result.error}: ${result.message}`);
    for (const bytes of result.recordSets) {
      for (const batch of iterateBatches(bytes)) {
        for (const record of iterateRecords(recordBytesOf(bytes, batch), batch.header)) {
          const [key, value] = [record.key, record.value].map((part) => `${textOf(part)}`);
          if (record.offset >= from) found.push(`${record.offset}:${key}=${value}`);
        }
      }
    }
    if (result.nextOffset === offset) return found;
    offset = result.nextOffset;
  }
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : new TextDecoder().decode(bytes);
}

function logOf(cluster: TestCluster, nodeId: number): PartitionLog {
  return [...cluster.broker(nodeId).replicas][0]?.log as PartitionLog;
}

function configure(cluster: TestCluster, key: string, value: string | null): void {
  const changes = [{ resource: { type: "cluster", name: "" } as const, key, value }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
}

/** Waits until these brokers have cleaned their logs up to the active segment. */
async function whenCleaned(cluster: TestCluster, nodeIds: readonly number[]): Promise<void> {
  const isClean = (id: number) => logOf(cluster, id).dirtyPart(logOf(cluster, id).logEnd) === null;
  await cluster.time.until(() => nodeIds.every(isClean), 3 * backoffMs);
}

test("consumers, followers and producers work with a compacted log", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const configs = { ...compacted, "min.insync.replicas": "1" };
  const flights = await cluster.topic("flights", { replicas: [1, 2, 3], configs });
  cluster.killAndFence(3);
  const producer = new KeyedProducer(cluster, flights);
  for (let i = 0; i < 4; i++) await producer.produce(1, { a: `${i}`, b: `${i}` });
  await producer.produce(1, { a: "last" });
  await producer.produce(1, { c: null });
  await producer.produce(1, { d: "active" });
  await whenCleaned(cluster, [1, 2]);
  const retained = ["7:b=3", "8:a=last", "9:c=null", "10:d=active"];
  expect(await read(cluster.at(1), flights)).toEqual(retained);

  // The same holds after a restart.
  for (const id of [1, 2]) {
    await cluster.shutdown(id);
    await cluster.startBroker(id);
  }
  const leader = cluster.state(flights).leader;
  expect(await read(cluster.at(leader), flights)).toEqual(retained);
  for (let offset = 0; offset <= 11; offset++) {
    const expected = retained.filter((record) => Number(record.split(":")[0]) >= offset);
    expect(await read(cluster.at(leader), flights, offset)).toEqual(expected);
  }

  // An empty replica copies the compacted log and can then lead.
  await cluster.startBroker(3);
  await cluster.time.until(() => cluster.state(flights).isr.length === 3);
  for (const id of [1, 2]) cluster.killAndFence(id);
  await cluster.time.until(() => cluster.state(flights).leader === 3);
  await cluster.time.advance(100);
  expect(await read(cluster.at(3), flights)).toEqual(retained);

  // It recognizes retries of the last five batches, even if their records are gone (I27, I44).
  for (const { batch, baseOffset } of producer.sent.slice(-5)) {
    expect(await producer.send(3, batch)).toMatchObject({ baseOffset });
  }
  await producer.produce(3, { a: "next" });
  expect((await read(cluster.at(3), flights)).at(-1)).toBe("11:a=next");
});

test("lowering log.cleaner.backoff.ms ends a very long backoff", async () => {
  const cluster = await TestCluster.start([1]);
  configure(cluster, "log.cleaner.backoff.ms", "9223372036854775807");
  await cluster.time.advance(2 * backoffMs);
  const flights = await cluster.topic("flights", { replicas: [1], configs: compacted });
  const producer = new KeyedProducer(cluster, flights);
  for (const value of ["1", "2", "3"]) await producer.produce(1, { a: value });
  configure(cluster, "log.cleaner.backoff.ms", null);
  await whenCleaned(cluster, [1]);
  expect(await read(cluster.at(1), flights)).toEqual(["1:a=2", "2:a=3"]);
});

test("a restart does not revive an expired producer from one of its older batches", async () => {
  const cluster = await TestCluster.start([1]);
  configure(cluster, "producer.id.expiration.ms", "60000");
  const configs = { "segment.ms": "1", "retention.ms": "-1" };
  const flights = await cluster.topic("flights", { replicas: [1], configs });
  const producer = new KeyedProducer(cluster, flights);
  await producer.produce(1, { a: "1" });
  await producer.produce(1, { b: "1" });
  for (let checks = 0; checks < 2; checks++) {
    await cluster.time.stall(300_000);
    await cluster.time.advance(1_000);
  }
  const resource = { type: "topic", name: "flights" } as const;
  const changes = [{ resource, key: "cleanup.policy", value: "compact" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  for (const key of ["b", "z"]) {
    await producer.send(1, keyedBatch({ [key]: "from another producer" }));
    await cluster.time.advance(5);
  }
  await whenCleaned(cluster, [1]);
  await cluster.shutdown(1);
  await cluster.startBroker(1);
  await cluster.time.advance(100);
  await producer.produce(1, { a: "2" });
  expect((await read(cluster.at(1), flights)).at(-1)).toBe("4:a=2");
});

test("a follower can delete up to a high watermark that is in an offset gap", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const retained = { "cleanup.policy": "compact,delete", "retention.ms": "-1" };
  const configs = { ...retained, "segment.ms": "1000", "min.insync.replicas": "2" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  const producer = new KeyedProducer(cluster, flights);
  await producer.produce(1, { first: "1" });
  for (const value of ["1", "2", "3"]) await producer.send(1, keyedBatch({ a: value }));
  await cluster.time.advance(2_000);
  await producer.send(1, keyedBatch({ z: "active" }));
  await whenCleaned(cluster, [1, 2]);
  await cluster.shutdown(2);
  const request = { ...flights, leaderEpoch: -1, beforeOffset: 2 };
  void cluster.at(1).deleteRecords([request], callFrom("test"));
  await cluster.time.until(() => logOf(cluster, 1).logStart === 2);

  // Restarted alone, the leader has a high watermark equal to its log start offset.
  await cluster.shutdown(1);
  await cluster.startBroker(1);
  await cluster.startBroker(2);
  await cluster.time.until(() => logOf(cluster, 2).logStart === 2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  cluster.killAndFence(1);
  await cluster.time.advance(100);
  expect(await logOf(cluster, 2).loadSnapshot()).not.toBeNull();
});

test("a replica that was copied from a cleaned log knows where each epoch ended", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { "cleanup.policy": "compact", "segment.ms": "60000" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  cluster.killAndFence(2);
  const producer = new KeyedProducer(cluster, flights);
  for (const key of ["first", "a", "a"]) await producer.send(1, keyedBatch({ [key]: "old" }));
  const lastEpoch = cluster.state(flights).leaderEpoch;
  await cluster.shutdown(1);
  await cluster.startBroker(1);
  await cluster.time.advance(100);
  await producer.send(1, keyedBatch({ a: "new" }));
  await cluster.time.advance(61_000);
  await producer.send(1, keyedBatch({ z: "active" }));
  await whenCleaned(cluster, [1]);
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await cluster.shutdown(1);

  // A consumer that has read that whole epoch must not get a divergence error.
  const partitions = [{ ...flights, leaderEpoch: -1, offset: 3, lastEpoch, bytesMax: 1 << 20 }];
  expect(await cluster.at(2).fetch(flights, { partitions })).toMatchObject({ highWatermark: 5 });
});

test("an idle producer can continue on a replica that was copied from a cleaned log", async () => {
  const cluster = await TestCluster.start([1, 2]);
  configure(cluster, "producer.id.expiration.ms", "60000");
  const configs = { "cleanup.policy": "compact", "segment.ms": "1200000" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  cluster.killAndFence(2);
  const producer = new KeyedProducer(cluster, flights);
  await producer.produce(1, { a: "1" });
  await producer.produce(1, { b: "1" });
  await producer.send(1, keyedBatch({ b: "from another producer" }));
  for (let checks = 0; checks < 4; checks++) {
    await cluster.time.stall(300_000);
    await cluster.time.advance(1_000);
  }
  await producer.send(1, keyedBatch({ z: "active" }));
  await whenCleaned(cluster, [1]);
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  await cluster.shutdown(1);
  await producer.produce(2, { a: "2" });
  expect((await read(cluster.at(2), flights)).at(-1)).toBe("4:a=2");
});

test("a producer's earlier batch is known after its last five are truncated", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { ...compacted, "segment.ms": "1000", "min.insync.replicas": "2" };
  const flights = await cluster.topic("flights", { replicas: [1, 2], configs });
  const producer = new KeyedProducer(cluster, flights);
  await producer.produce(1, { a: "1" });
  await producer.produce(1, { b: "1" });
  await producer.send(1, keyedBatch({ b: "from another producer" }));
  await cluster.time.advance(2_000);
  for (const other of [2, 101, 102]) cluster.network.cut(1, other);
  for (let baseSequence = 2; baseSequence < 7; baseSequence++) {
    cluster
      .at(1)
      .sendBatches(flights, keyedBatch({ c: "lost" }, { id: 7, epoch: 0, baseSequence }));
  }
  await cluster.time.advance(100);
  await whenCleaned(cluster, [1]);
  cluster.killAndFence(1);
  await cluster.time.until(() => cluster.state(flights).leader === 2);
  cluster.network.heal();
  await cluster.startBroker(1);
  await cluster.time.until(() => cluster.state(flights).isr.length === 2);
  expect(logOf(cluster, 1).logEnd).toBe(3);
  cluster.controller.run({ kind: "electLeaders", election: "preferred", partitions: null });
  await cluster.time.advance(100);
  await producer.produce(1, { c: "again" });
  expect((await read(cluster.at(1), flights)).at(-1)).toBe("3:c=again");
});

test.each([1, 1 << 20])(
  "a consumer gets no empty batches with a fetch limit of %i bytes",
  async (bytesMax) => {
    const cluster = await TestCluster.start([1]);
    const flights = await cluster.topic("flights", { replicas: [1], configs: compacted });
    const producer = new KeyedProducer(cluster, flights);
    await producer.produce(1, { first: "1" });
    for (const value of ["1", "2", "3"]) await producer.produce(1, { often: value });
    await cluster.shutdown(1); // The leader epoch ends with a batch that will be emptied.
    await cluster.startBroker(1);
    await cluster.time.advance(100);
    for (const value of ["4", "5"]) await producer.produce(1, { often: value });
    await producer.produce(1, { last: "1" });
    await whenCleaned(cluster, [1]);
    const baseOffsets: number[] = [];
    for (let offset = 0; offset < 7;) {
      const partitions = [{ ...flights, leaderEpoch: -1, offset, lastEpoch: -1, bytesMax }];
      const result = await cluster.at(1).fetch(flights, { partitions });
      if ("error" in result) throw new Error(result.message);
      const batches = result.recordSets.flatMap((bytes) => [...iterateBatches(bytes)]);
      baseOffsets.push(...batches.map(({ header }) => header.baseOffset));
      offset = result.nextOffset;
    }
    expect(baseOffsets).toEqual([0, 5, 6]);
  },
);

test("a follower that missed an expired producer's last batches refuses its next one", async () => {
  const cluster = await TestCluster.start([1, 2]);
  const configs = { ...compacted, "min.insync.replicas": "1", "min.cleanable.dirty.ratio": "0" };
  const a = await cluster.topic("a", { replicas: [1, 2], configs });
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "producer.id.expiration.ms", value: "200000" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  const producer = new KeyedProducer(cluster, a);
  await producer.produce(1, { a: "1" });
  cluster.killAndFence(2);
  await producer.produce(1, { b: "2" });
  await cluster.time.stall(300_000);
  await cluster.time.advance(1_000);
  await producer.send(1, keyedBatch({ c: "3" }));
  await cluster.time.advance(backoffMs + 1_000);
  await cluster.startBroker(2);
  await cluster.time.until(() => cluster.state(a).isr.length === 2);
  cluster.killAndFence(1);
  await cluster.time.advance(100);

  // This is a known limit. Nothing is stored, and a new epoch recovers from it.
  const next = keyedBatch({ d: "4" }, { id: 7, epoch: 0, baseSequence: 2 });
  expect(await producer.send(2, next)).toMatchObject({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" });
  await producer.send(2, keyedBatch({ d: "4" }, { id: 7, epoch: 1, baseSequence: 0 }));
  expect(await read(cluster.at(2), a)).toEqual(["0:a=1", "1:b=2", "2:c=3", "3:d=4"]);
});
