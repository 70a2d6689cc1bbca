import { crc32c, joinBytes } from "@sordini/base";
import { batchOf, callFrom } from "@sordini/broker/test-client";
import type { PartitionRef } from "@sordini/metadata";
import { restorePendingKey, restoreSourceKey } from "@sordini/model";
import { BatchBuilder, stampBatch } from "@sordini/records";
import { FileError } from "@sordini/storage";
import { expect, test, vi } from "vitest";
import { startUploading } from "./uploading-cluster.ts";
import { remoteOf } from "./with-store.ts";

const call = callFrom("test");
const marks = { [restorePendingKey]: "true", [restoreSourceKey]: "mirror:c/t" };
const closed = { error: "REPLICA_NOT_AVAILABLE", message: expect.stringContaining("promote") };

/** Returns a request with three records from 1970, which have the same key. */
function requestOf(ref: PartitionRef, logStart = 0) {
  const batches = [0, 1, 2].map((baseOffset) => {
    const builder = new BatchBuilder({ bytesMax: 1000 });
    builder.append({ key: "k", value: `${baseOffset}` }, 1);
    const batch = builder.build({ crc32c });
    stampBatch(batch, 0, { baseOffset, leaderEpoch: 0 });
    return batch;
  });
  return { ...ref, leaderEpoch: -1, logStart, batches: joinBytes(batches) };
}

async function start(configs: Record<string, string> = {}) {
  const base = await startUploading({ configs: { ...marks, ...configs } });
  const { api } = base.leader();
  const send = (...requests: ReturnType<typeof requestOf>[]) =>
    base.finish(api.restoreRecords(requests, call));
  expect(await send(requestOf(base.ref))).toEqual([{ logEnd: 3 }]);
  return { ...base, api, send };
}

test("each partition of a request has its own result", async () => {
  const { cluster, ref, send } = await start();
  const results = await send(
    { ...requestOf(ref), batches: batchOf(["x"]).subarray(0, 20) },
    requestOf(await cluster.topic("ordinary")),
    requestOf(await cluster.topic("b", { configs: marks })),
  );
  const errors = [{ error: "INVALID_RECORD" }, { error: "POLICY_VIOLATION" }];
  expect(results).toMatchObject([...errors, { logEnd: 3 }]);
});

test("a log start that has not moved causes no work", async () => {
  const { ref, send, leader, log } = await start();
  await send(requestOf(ref, 1));
  const raise = vi.spyOn(remoteOf(leader()).logOf(ref)!.leader.deletions, "deleteBelow");
  await send(requestOf(ref, 1));
  expect([log().logStart, raise.mock.calls]).toEqual([1, []]);
});

test("neither producers nor transactions can write to a mirror", async () => {
  const { cluster, api, ref, finish, log } = await start();
  expect(await cluster.at(1).produce(ref, ["x"])).toMatchObject(closed);
  const producer = { producerId: 1, producerEpoch: 0 };
  const partition = { topic: "a", partition: 0 };
  const marker = { ...producer, ...partition, coordinatorEpoch: 0 };
  expect(await finish(api.abortInPartitions([marker], call))).toMatchObject([closed]);
  const request = { ...producer, transactionalId: "t", partitions: [partition] };
  expect(await finish(api.addPartitionsToTransaction(request, call))).toMatchObject([closed]);
  expect(log().logEnd).toBe(3);
});

test("a mirror follows its source's log start while the disk is full", async () => {
  const { cluster, ref, send, log, time } = await start();
  const disk = cluster.disks.get(1)!;
  disk.free = 0;
  disk.onOperation = ({ kind, path }) => {
    if (kind === "write") throw new FileError("ENOSPC", path);
  };
  const batches = batchOf(["x"]);
  stampBatch(batches, 0, { baseOffset: 3, leaderEpoch: 0 });
  expect(await send({ ...requestOf(ref), batches })).toHaveProperty("0.error");
  disk.onOperation = undefined;
  await time.advance(1000);
  expect(await send({ ...requestOf(ref, 2), batches })).toHaveProperty("0.error");
  expect(log().logStart).toBe(2);
});
