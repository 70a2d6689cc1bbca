import { failure, sleep } from "@sordini/base";
import {
  type CommitPointers,
  decodeRecords,
  emptyImage,
  encodeRecords,
  imageToRecords,
  remotePointerOf,
  replayAll,
} from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import { batchOf } from "@sordini/broker/test-client";
import { corruptSegment } from "@sordini/broker/test-corrupt-segment";
import { TransactionalPartition } from "@sordini/broker/test-transactional-partition";
import { recoverQuorum, startUploading } from "./uploading-cluster.ts";
import type { TopicOptions } from "@sordini/broker/test-cluster";
import { withStore } from "./with-store.ts";

const many = Array.from({ length: 30 }, (_, i) => `k${i}=${i}`);

async function startTiered({ replicas = [1], configs }: TopicOptions = {}) {
  const started = await startUploading({
    replicas,
    configs: { "remote.storage.enable": "true", ...configs },
  });
  const beforeUpload = started.cluster.controller.image;
  await started.upload("a=1");
  await started.time.until(() => started.pointer()?.isTiered === true);
  return { ...started, beforeUpload };
}

describe("uploads", () => {
  test("a full object goes at once, the rest after the delay, and then nothing", async () => {
    const { time, write, pointer, copy, status } = await startUploading();
    await write(...many, "last=1");
    await time.advance(100);
    expect(pointer()?.end).toBe(30);
    expect(status()).toMatchObject({ partitionsBehind: 1, error: null });
    await time.advance(600);
    expect((await copy()).records).toEqual([...many, "last=1"]);
    const settled = pointer();
    await time.advance(2000);
    expect(pointer()).toBe(settled);
    expect(status()).toMatchObject({ partitionsBehind: 0, bytesBehind: 0, behindMs: 0 });
  });

  test("a store that hangs delays no client, and has a bounded number of calls", async () => {
    const { cluster, time, ref, store, status } = await startUploading({ partitions: 20 });
    let puts = 0;
    store.onCall = ({ operation, name }) => {
      if (operation !== "put") return undefined;
      if (name.includes("/topics/")) puts += 1;
      return "hang";
    };
    const refs = Array.from({ length: 20 }, (_, partition) => ({ ...ref, partition }));
    for (const each of refs) await cluster.at(1).produce(each, many.concat(many));
    await time.advance(1000);
    expect(await cluster.at(1).produce(ref, ["x"], { timeoutMs: 50 })).not.toHaveProperty("error");
    expect(await cluster.at(1).read(ref)).toHaveLength(61);
    expect(puts).toBe(4);
    await time.advance(10_000);
    expect(status()).toMatchObject({
      partitionsBehind: 20,
      error: expect.stringMatching(/no response/),
    });
    expect(status().behindMs).toBeGreaterThan(10_000);
    store.onCall = null;
    await time.until(() => status().partitionsBehind === 0, 20_000);
    for (const each of refs) expect(remotePointerOf(cluster.controller.image, each)).toBeDefined();
  });

  test("an open transaction holds the upload, and each footer lists it once aborted", async () => {
    const { cluster, ref, time, pointer, upload, copy } = await startUploading();
    const partition = new TransactionalPartition(cluster, ref);
    for (const sequence of [0, 1]) await partition.write({ sequence, value: "x".repeat(400) });
    await time.advance(1000);
    expect(pointer()).toBeUndefined();
    await partition.mark();
    await upload();
    const aborted = [{ producerId: 1, firstOffset: 0, markerOffset: 2 }];
    expect((await copy()).aborted).toEqual([aborted, aborted, []]);
  });

  test("the copy follows the log start, also past its own end", async () => {
    const { cluster, ref, store, write, upload, copy } = await startUploading();
    const partition = new TransactionalPartition(cluster, ref);
    for (const record of many.slice(0, 4)) await upload(record);
    await partition.deleteBelow(2);
    await upload();
    expect(await copy()).toMatchObject({ logStart: 2, records: many.slice(2, 4) });
    store.onCall = () => "unavailable";
    await write("a=1", "b=1");
    await partition.deleteBelow(5);
    store.onCall = null;
    await upload();
    expect(await copy()).toMatchObject({ logStart: 5, end: 6, records: ["b=1"] });
  });

  test("a corrupt batch is not uploaded", async () => {
    const { cluster, ref, store, write, restart, tryUpload, files } = await startUploading();
    store.onCall = () => "unavailable";
    await write("a=1", "b=1", "c=1");
    await restart(1, store);
    await corruptSegment(cluster, 1, ref);
    store.onCall = null;
    expect(await tryUpload(500)).not.toBeNull();
    expect(files()).toEqual([]);
  });

  test("a copy whose manifest is lost is replaced", async () => {
    const { store, prefix, pointer, upload, restart, copy } = await startUploading();
    await upload("a=1");
    store.objects.delete(prefix + pointer()!.manifest);
    await restart(1, store);
    await upload("b=1");
    expect((await copy()).records).toEqual(["a=1", "b=1"]);
  });
});

describe("pointers (I93)", () => {
  test("lost requests and replies commit once, and late or foreign ones never", async () => {
    const { cluster, time, upload, copy, pointer } = await startUploading({ replicas: [1, 2] });
    const { controller } = cluster;
    const sent: CommitPointers[] = [];
    const spy = vi.spyOn(controller, "respond").mockImplementation((command) => {
      if (command.kind !== "commitPointers") return controller.submit(command);
      if (sent.push(command) > 1) controller.submit(command);
      return sent.length < 4 ? failure("NETWORK_EXCEPTION", "lost") : { kind: command.kind };
    });
    await upload("a=1");
    spy.mockRestore();
    const first = sent[0]!;
    const next = { ...first, changes: [{ ...first.changes[0]!, revision: 2 }] };
    const { remote } = controller.image;
    controller.run(first);
    controller.run({ ...next, storeId: cluster.clusterId });
    controller.run({ ...next, ...controller.image.brokers.get(2) });
    expect(controller.submit({ ...next, incarnationId: cluster.clusterId })).toHaveProperty(
      "error",
    );
    cluster.killAndFence(1);
    controller.submit(next);
    expect(controller.image.remote).toBe(remote);
    await time.advance(100);
    await upload("b=1");
    expect(pointer()).toMatchObject({ sequence: 2, lastEpoch: 1 });
    const epochs = [0, 1].map((epoch) => ({ epoch, start: epoch }));
    expect(await copy()).toMatchObject({ records: ["a=1", "b=1"], epochs });
    const snapshot = decodeRecords(encodeRecords(imageToRecords(controller.image)));
    expect(replayAll(emptyImage, snapshot).remote).toEqual(controller.image.remote);
  });

  test.each(["old", "missing"])("a quorum recovery rebuilds a pointer that is %s", async (kind) => {
    const { cluster, time, upload, log, finish, pointer, copy, files, beforeUpload } =
      await startTiered();
    const withoutSettings = { ...beforeUpload, configs: emptyImage.configs };
    const salvaged = kind === "old" ? cluster.controller.image : withoutSettings;
    await upload(...many);
    await finish(log().raiseLogStart(25));
    await time.advance(2000);
    await recoverQuorum(cluster, salvaged);
    await time.advance(3000);
    expect(pointer()).toMatchObject({ logStart: 0, end: 31, isTiered: true });
    expect(await copy()).toMatchObject({ records: ["a=1", ...many], files: files() });
  });
});

describe("a quorum recovery (I95)", () => {
  /** Broker 1 lacks the tiered record b=1, and leads the partition in the salvaged metadata. */
  async function startWithStaleReplica() {
    const started = await startTiered({
      replicas: [1, 2],
      configs: { "min.insync.replicas": "1" },
    });
    const { cluster, time, ref, upload } = started;
    cluster.killAndFence(2);
    const salvaged = cluster.controller.image;
    await cluster.startBroker(2);
    await time.until(() => cluster.state(ref).isr.length === 2);
    cluster.killAndFence(1);
    await time.advance(100);
    await upload("b=1");
    cluster.killAndFence(2);
    await cluster.startBroker(1);
    return { ...started, salvaged, role: () => [...cluster.broker(1).replicas][0]?.replica.role };
  }

  test.each(["knows", "predates"])(
    "a stale leader waits and reuses no offset, if the metadata %s the store",
    async (kind) => {
      const { cluster, time, ref, store, upload, copy, status, salvaged, role } =
        await startWithStaleReplica();
      store.onCall = () => "unavailable";
      const { remote } = kind === "knows" ? salvaged : emptyImage;
      await recoverQuorum(cluster, { ...salvaged, remote });
      await time.advance(1000);
      expect(cluster.state(ref).leader).toBe(1);
      expect(role()).toBe("offline");
      expect(status().error).toContain("a-0 needs the store");
      store.onCall = null;
      await time.advance(1000);
      await upload("c=1");
      expect((await copy()).records).toEqual(["a=1", "b=1", "c=1"]);
      expect(status().error).toBeNull();
    },
  );

  test("a broker without a store does not lead a tiered partition", async () => {
    const { cluster, time, store, upload, copy, restart, salvaged, role } =
      await startWithStaleReplica();
    cluster.brokerOptions = withStore(undefined);
    await recoverQuorum(cluster, salvaged);
    await time.advance(1000);
    expect(role()).toBe("offline");
    await restart(1, store);
    await upload("c=1");
    expect((await copy()).records).toEqual(["a=1", "b=1", "c=1"]);
  });

  test("an operator can give up a store that is lost", async () => {
    const { cluster, time, write } = await startTiered({
      configs: { "remote.log.delete.on.disable": "true" },
    });
    cluster.brokerOptions = withStore(undefined);
    await recoverQuorum(cluster, cluster.controller.image);
    await time.advance(1000);
    await write("b=1");
  });

  test("a leader waits even if the metadata has lost the store", async () => {
    const { cluster, time, store, upload, log, finish, pointer } = await startTiered();
    await upload(...many);
    await finish(log().raiseLogStart(25));
    await time.advance(2000);
    store.onCall = () => "unavailable";
    await recoverQuorum(cluster, { ...cluster.controller.image, remote: emptyImage.remote });
    await time.advance(1000);
    const role = () => [...cluster.broker(1).replicas][0]?.replica.role;
    expect(role()).toBe("offline");
    store.onCall = null;
    await time.until(() => role() === "leader");
    expect(pointer()).toMatchObject({ logStart: 0, isTiered: true });
  });

  test("an empty partition needs the store only once", async () => {
    const { cluster, time, store, restart, write } = await startUploading();
    await recoverQuorum(cluster, cluster.controller.image);
    await time.advance(1000);
    store.onCall = () => "unavailable";
    await restart(1, store);
    await write("a=1");
  });

  test("deleted tiered records stay deleted", async () => {
    const { cluster, time, ref, upload, pointer } = await startTiered();
    await upload("b=1");
    await time.advance(1000);
    const salvaged = cluster.controller.image;
    await new TransactionalPartition(cluster, ref).deleteBelow(1);
    await time.advance(100);
    await recoverQuorum(cluster, salvaged);
    await time.advance(1000);
    expect(pointer()).toMatchObject({ logStart: 1, isTiered: true });
  });
});

describe("an unclean election (I95)", () => {
  const configs = { "unclean.leader.election.enable": "true", "min.insync.replicas": "1" };

  /** Elects broker 2, which lacks two uploaded records. It then writes while the store is down. */
  async function electStaleReplica(started: Awaited<ReturnType<typeof startUploading>>) {
    const { cluster, time, ref, store, upload, write } = started;
    cluster.killAndFence(2);
    await upload("b=1", "c=1");
    cluster.killAndFence(1);
    if (started.pointer()?.isTiered !== true) store.onCall = () => "unavailable";
    await cluster.startBroker(2);
    await time.until(() => cluster.state(ref).leader === 2);
    await time.advance(100);
    store.onCall = () => "unavailable";
    await write("x=1", "y=1", "z=1");
    store.onCall = null;
    await upload();
    await cluster.startBroker(1);
    await time.until(() => cluster.state(ref).isr.length === 2);
  }

  test("replaces a copy that only backups use", async () => {
    const started = await startUploading({ replicas: [1, 2], configs });
    await started.write("a=1");
    await electStaleReplica(started);
    expect((await started.copy()).records).toEqual(["a=1", "x=1", "y=1", "z=1"]);
  });

  test.each(["follower", "removed replica"])(
    "a %s quarantines records whose offsets the new leader has tiered (I80)",
    async (role) => {
      const { cluster, time, ref, store, write, upload, finish, log } = await startTiered({
        replicas: [1, 2],
        configs,
      });
      cluster.killAndFence(2);
      store.onCall = () => "unavailable";
      await write("only=1");
      cluster.killAndFence(1);
      await cluster.startBroker(2);
      await time.until(() => cluster.state(ref).leader === 2);
      await time.advance(100);
      store.onCall = null;
      await upload("x=1", "y=1", "z=1");
      await finish(log().raiseLogStart(3));
      if (role === "removed replica") {
        const partitions = [{ topic: "a", partition: 0, replicas: [2] }];
        const options = { allowReplicationFactorChange: true, validateOnly: false };
        cluster.controller.run({ kind: "alterReassignments", partitions, ...options });
      }
      await cluster.startBroker(1);
      await time.advance(3000);
      expect(cluster.disks.get(1)?.paths().join()).toContain("quarantine");
    },
  );

  test("does not store the retry of a tiered batch again (I27)", async () => {
    const started = await startTiered({ replicas: [1, 2], configs });
    const { cluster, time, ref, store, upload, status } = started;
    const send = async (baseSequence: number) => {
      const batch = batchOf(["x"], { id: 0, epoch: 0, baseSequence });
      const { responses } = cluster.at(cluster.state(ref).leader).sendBatches(ref, batch);
      await time.until(() => responses.length > 0);
      return responses[0];
    };
    cluster.killAndFence(2);
    for (let sequence = 0; sequence < 20; sequence++) await send(sequence);
    await upload();
    cluster.killAndFence(1);
    store.onCall = () => "unavailable";
    await cluster.startBroker(2);
    await time.until(() => cluster.state(ref).leader === 2);
    await time.advance(1000);
    expect(await send(19)).toMatchObject({ error: "NOT_LEADER_OR_FOLLOWER" });
    expect(status().error).toContain("a-0 needs the store");
    await started.restart(2, undefined);
    expect(await send(19)).toMatchObject({ error: "NOT_LEADER_OR_FOLLOWER" });
    await started.restart(2, store);
    store.onCall = null;
    await time.advance(1000);
    await started.restart(2, store);
    for (let sequence = 15; sequence <= 20; sequence++) {
      expect(await send(sequence)).toMatchObject({ baseOffset: sequence + 1 });
    }
  });

  test("restarts the log at the end of a tiered copy", async () => {
    const started = await startTiered({ replicas: [1, 2], configs });
    await electStaleReplica(started);
    expect((await started.copy()).records).toEqual(["a=1", "b=1", "c=1", "x=1", "y=1", "z=1"]);
    expect(started.log().logStart).toBe(3);
    expect(started.cluster.disks.get(2)?.paths().join()).toContain("quarantine");
  });
});

describe("a compacted topic (I96)", () => {
  const large = `large=${"x".repeat(2000)}`;

  async function startCompacted(replicas = [1]) {
    const configs = {
      "cleanup.policy": "compact",
      "segment.ms": "1",
      "min.cleanable.dirty.ratio": "0.01",
      "delete.retention.ms": "200",
    };
    const started = await startUploading({ replicas, configs });
    const partition = new TransactionalPartition(started.cluster, started.ref);
    await partition.configure("log.cleaner.backoff.ms", 100);
    return started;
  }

  test("gets a fresh copy when the old one is twice as large", async () => {
    const { time, upload, log, pointer, copy } = await startCompacted();
    for (let i = 0; i < 20; i++) await upload(`a=${i}`);
    await time.advance(1000);
    expect(pointer()?.bytes).toBeLessThanOrEqual(2 * log().sizeBytes);
    expect((await copy()).records.at(-1)).toBe("a=19");
  });

  test("keeps a tombstone until it is uploaded, across a leader change", async () => {
    const { cluster, ref, time, store, write, upload, restart, copy } = await startCompacted([
      1, 2,
    ]);
    await upload(large, "gone=1");
    store.onCall = () => "unavailable";
    await write("gone", "other=1");
    await restart(1, store);
    await time.advance(3000);
    store.onCall = null;
    await upload();
    expect((await copy()).records).toEqual([large, "gone=1", "gone", "other=1"]);
    await time.advance(2000);
    expect(await cluster.at(2).read(ref)).toHaveLength(2);
  });

  // Otherwise a manifest could end between a key's removed value and its successor.
  test("is copied as far as an earlier leader has compacted it", async () => {
    const { cluster, ref, time, store, write, restart, log, pointer, copy } = await startCompacted([
      1, 2,
    ]);
    store.onCall = () => "unavailable";
    await cluster.shutdown(2);
    await write("a=1", ...many, "a=2", "last=1");
    await time.until(() => log().cleanedEnd > many.length + 1);
    // Broker 2 copies the compacted records into its active segment, and then becomes the leader.
    await cluster.startBroker(2);
    await time.until(() => cluster.state(ref).isr.includes(2));
    await restart(1, store);
    expect(log().activeSegmentBase).toBeLessThan(many.length);
    store.onCall = ({ operation }) => (operation === "put" ? sleep(time, 50) : undefined);
    await time.until(() => (pointer()?.end ?? 0) > 0);
    expect((await copy()).records).toContain("a=2");
  });

  test("gets a fresh copy if a broker without the store has removed a tombstone", async () => {
    const { time, store, write, upload, restart, copy } = await startCompacted();
    await upload(large, "gone=1");
    await restart(1, undefined);
    await write("gone", "other=1");
    await time.advance(3000);
    await restart(1, store);
    await upload();
    expect((await copy()).records).toEqual([large, "other=1"]);
  });
});
