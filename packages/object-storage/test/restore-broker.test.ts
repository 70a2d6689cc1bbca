import { crc32c, isFailure } from "@sordini/base";
import type { GroupsApi, ShareStateStore } from "@sordini/broker/feature";
import { callFrom } from "@sordini/broker/test-client";
import type { PartitionRef } from "@sordini/metadata";
import { restorePendingKey, restoreTimeKey } from "@sordini/model";
import { BatchBuilder, crcAt, crcAtByte, expectedCrcAfter, stampBatch } from "@sordini/records";
import { expect, test } from "vitest";
import { progressAt } from "@sordini/coordinators";
import { TieredTopic } from "./tiered-topic.ts";
import { restoreOne, startUploading } from "./uploading-cluster.ts";

const call = callFrom("test");
const pending = { [restorePendingKey]: "true" };

/** Returns a request with one record from 1970. */
function requestOf(ref: PartitionRef, baseOffset: number) {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ key: null, value: "x".repeat(100) }, 1);
  const batches = builder.build({ crc32c });
  stampBatch(batches, 0, { baseOffset, leaderEpoch: 0 });
  return { ...ref, leaderEpoch: -1, logStart: 0, batches };
}

test("tiered partitions share a bounded part of the disk, even while uploads fail", async () => {
  const { cluster, store, leader, finish } = await startUploading({}, { uploadDelayMs: 300_000 });
  const configs = { ...pending, "remote.storage.enable": "true" };
  const refs = [];
  for (const name of "bcdef") refs.push(await cluster.topic(name, { configs }));
  const localRecords = () =>
    [...leader().replicas].reduce((sum, { log }) => sum + log!.logEnd - log!.logStart, 0);
  store.onCall = ({ name }) => (name.endsWith(".data") ? "unavailable" : undefined);
  for (let offset = 0; offset < 8; offset++) {
    for (const ref of refs) {
      const append = () => finish(restoreOne(leader().api, requestOf(ref, offset)));
      const first = await append();
      if (isFailure(first)) store.onCall = null;
      expect(isFailure(first) ? await append() : first).toEqual({ logEnd: offset + 1 });
      expect(localRecords()).toBeLessThanOrEqual(10);
    }
  }
  expect(store.onCall).toBeNull();
});

test("invalid CRCs are refused even if they cancel out over the request", async () => {
  const { ref, leader, finish } = await startUploading({ configs: pending });
  const request = requestOf(ref, 0);
  const second = request.batches.length;
  const batches = Buffer.concat([request.batches, requestOf(ref, 1).batches]);
  const mismatch = () =>
    crc32c(batches) ^ expectedCrcAfter(batches, second, expectedCrcAfter(batches, 0, 0));
  batches.writeInt32BE(0, crcAtByte);
  batches.writeInt32BE(crcAt(batches, second) ^ mismatch(), second + crcAtByte);
  expect(mismatch()).toBe(0);
  expect(await finish(restoreOne(leader().api, { ...request, batches }))).toEqual({
    error: "INVALID_RECORD",
    message: "The restored batches have an invalid CRC at offset 0",
  });
});

test("retention waits until a topic has opened", async () => {
  const topic = await TieredTopic.create([1]);
  const { cluster, ref } = topic;
  expect(topic.configure({ ...pending, "retention.ms": "1" })).toBeNull();
  await cluster.time.advance(10);
  await topic.settled(restoreOne(cluster.broker(1).api, requestOf(ref, 0)));
  await cluster.time.advance(1000);
  expect([topic.leader.logStart, topic.leader.logEnd]).toEqual([0, 1]);
  topic.configure({ [restorePendingKey]: null });
  await cluster.time.until(() => topic.leader.logStart === 1);
});

test.each(["disk", "store"])("old records in the %s expire a retention later", async (place) => {
  const topic = await TieredTopic.create([1]);
  const { time } = topic.cluster;
  const untiered = { "remote.storage.enable": "false", "remote.log.delete.on.disable": "true" };
  expect(place === "disk" ? topic.configure(untiered) : null).toBeNull();
  await topic.fill(3);
  const opened = { [restoreTimeKey]: `${Math.ceil(time.wallMs())}`, "retention.ms": "3000" };
  expect(topic.configure(opened)).toBeNull();
  if (place === "store") topic.configure({ "local.retention.ms": "1" });
  await time.advance(2900);
  expect([topic.leader.logStart, topic.leader.localStart]).toEqual([0, place === "disk" ? 0 : 3]);
  await time.advance(1000);
  expect(topic.leader.logStart).toBe(3);
});

test("a late restore cannot rewind a queue that a leader has loaded", async () => {
  const { cluster, ref, leader, finish, time } = await startUploading({ configs: pending });
  const changes = ["offsets.topic.num.partitions", "offsets.topic.replication.factor"].map(
    (key) => ({ resource: { type: "cluster", name: "" }, key, value: "1" }) as const,
  );
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await time.advance(10);
  const { api } = leader();
  const groups = leader().groups as GroupsApi & ShareStateStore;
  await finish(groups.coordinatorOf("q", call));
  const shares = [{ ...ref, progress: progressAt(0), pages: [] }];
  const restore = () => finish(api.restoreGroup({ groupId: "q", offsets: [], shares }, call));
  expect([await restore(), await restore()]).toEqual([{}, {}]);
  const load = { groupId: "q", partition: ref, leaderEpoch: 0, initialOffset: 0 };
  await finish(groups.loadShareState({ kind: "loadShareState", ...load }, 1000));
  expect(await restore()).toMatchObject({ error: "FENCED_LEADER_EPOCH" });
});
