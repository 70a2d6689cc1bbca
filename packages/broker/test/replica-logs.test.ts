import { crc32c, isFailure, Prng, randomUuid } from "@sordini/base";
import { emptyImage, topicConfig } from "@sordini/metadata";
import { openLogDirectory, type PartitionLog } from "@sordini/storage";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test, vi } from "vitest";
import { entriesPerStepMax } from "../src/limits.ts";
import { logConfigOf, ReplicaLogs } from "../src/maintenance/replica-logs.ts";
import { batchOf } from "./client.ts";
import { TestInspector } from "./test-inspector.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

const config = logConfigOf(topicConfig(emptyImage, "none", { staticConfigs: new Map() }));

async function opened(): Promise<{ time: VirtualTime; logs: ReplicaLogs }> {
  const time = new VirtualTime();
  const rng = new Prng(1);
  const world = { clock: time, timers: time, crc32c, log: new MemoryLog() };
  const events = { onProgress: () => undefined, onOffline: () => undefined };
  const directory = openLogDirectory({
    ports: { ...world, inspector: new TestInspector(), files: new MemoryFiles() },
    rng,
    directory: "/data",
    clusterId: randomUuid(rng),
    nodeId: 1,
    events,
    config,
  });
  const logs = await done(time, directory);
  if (isFailure(logs)) throw new Error(logs.message);
  return { time, logs: new ReplicaLogs([logs]) };
}

async function done<T>(time: VirtualTime, promise: Promise<T>): Promise<T> {
  let isDone = false;
  void promise.then(() => (isDone = true));
  await time.until(() => isDone);
  return promise;
}

test("a log that is being deleted is not found, and its successor starts empty", async () => {
  const { time, logs } = await opened();
  const id = { topicId: "AAAAAAAAAAAAAAAAAAAAbA", partition: 0 };
  const old = (await done(time, logs.create(id, config))) as PartitionLog;
  old.append({ bytes: batchOf(["a"]), baseOffset: 0, nextOffset: 1 });
  expect(logs.find(id)).toBe(old);
  const deleted = logs.delete(id);
  expect(logs.find(id)).toBeUndefined();
  const creating = logs.create(id, config);
  expect(logs.find(id)).toBeUndefined();
  await done(time, deleted);
  const next = (await done(time, creating)) as PartitionLog;
  expect([next.logEnd, next.online]).toEqual([0, true]);
  expect(logs.find(id)).toBe(next);
});

test("the sizes of many logs are read over several event-loop ticks", async () => {
  const { time, logs } = await opened();
  const topicId = "AAAAAAAAAAAAAAAAAAAAbA";
  const ids = Array.from({ length: entriesPerStepMax + 1 }, (_, partition) => ({
    topicId,
    partition,
  }));
  await done(time, Promise.all(ids.map((id) => logs.create(id, config))));
  const soon = vi.fn((callback: () => void) => time.soon(callback));
  const [directory] = await done(
    time,
    logs.describe({ soon, after: () => ({ cancel: () => undefined }) }),
  );
  expect(directory?.logs).toHaveLength(ids.length);
  expect(soon).toHaveBeenCalledOnce();
});
