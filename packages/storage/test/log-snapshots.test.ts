import { Prng, utf8Decode, utf8Encode } from "@sordini/base";
import { expect, test } from "vitest";
import type { PartitionLog } from "../src/index.ts";
import { appendMany, createLog, logId, memoryFiles, openOn, readAll } from "./world.ts";

const valueBytes = 100_000;

test("after a crash only that is read which the snapshot does not cover", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 24 });
  appendMany(log, 50, { valueBytes });
  await opened.directory.flush();
  await log.storeSnapshot(48, [utf8Encode("forty-"), utf8Encode("eight")]);

  const crashed = files.kill();
  const again = (await openOn(crashed)).directory.get(logId(0));
  if (again === undefined) throw new Error("the log is gone");
  let reads = 0;
  crashed.onOperation = ({ kind, path }) => {
    if (kind === "read" && path.endsWith(".log")) reads++;
    return undefined;
  };
  const snapshot = await again.loadSnapshot();
  expect(utf8Decode(snapshot?.content ?? new Uint8Array())).toBe("forty-eight");
  expect(snapshot?.end).toBe(48);
  await readAll(again, { from: 48, bytesMax: 1 << 20 });
  expect(reads).toBe(1);
});

test("a snapshot outlives the records that it was made of, and a loss of power", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0));
  appendMany(log, 5);
  await log.storeSnapshot(5, [utf8Encode("five")]); // waits until they are durable
  await log.raiseLogStart(5);
  const again = (await openOn(files.losePower(new Prng(1)))).directory.get(logId(0));
  expect(again?.logStart).toBe(5);
  const snapshot = await again?.loadSnapshot();
  expect(utf8Decode(snapshot?.content ?? new Uint8Array())).toBe("five");
  appendMany(again as PartitionLog, 1);
  await again?.raiseLogStart(6);
  expect(await again?.loadSnapshot()).toBeNull();
});

test("where a snapshot says that the rest begins, another segment may hold others", async () => {
  const opened = await openOn(memoryFiles());
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 << 24 });
  appendMany(log, 50);
  const rest = await readAll(log, { from: 45 });
  await log.storeSnapshot(45, [utf8Encode("forty-five")]);
  await log.truncateFullyAndStartAt(30);
  appendMany(log, 100);
  await opened.directory.flush();
  expect((await log.loadSnapshot())?.end).toBe(45);
  expect(await readAll(log, { from: 45, end: 50 })).toEqual(rest);
});

test("a snapshot of the whole log does not say in which segment the rest will be", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0), { segmentBytesMax: 1 });
  appendMany(log, 5);
  await log.storeSnapshot(5, [utf8Encode("five")]);
  expect((await log.loadSnapshot())?.end).toBe(5);
  appendMany(log, 30);
  await opened.directory.flush();
  const paths = new Set<string>();
  files.onOperation = ({ kind, path }) => {
    if (kind === "read") paths.add(path.slice(-5));
    return undefined;
  };
  await log.read({ offset: 5, bytesMax: 1, end: 6 });
  expect([...paths]).toEqual(["5.log"]);
});

test("a snapshot is loaded while deleted segments are still being removed", async () => {
  const files = memoryFiles();
  const log = await createLog(await openOn(files), logId(0), { segmentBytesMax: valueBytes });
  appendMany(log, 5, { valueBytes });
  await log.storeSnapshot(5, [utf8Encode("five")]);
  const [begun, over] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  files.onOperation = ({ kind }) => {
    if (kind !== "remove") return undefined;
    begun.resolve();
    return over.promise;
  };
  const raised = log.raiseLogStart(3);
  await begun.promise;
  expect((await log.loadSnapshot())?.end).toBe(5);
  over.resolve();
  await raised;
});

test("a snapshot of what was cut away is not ahead of a log that went on otherwise", async () => {
  const opened = await openOn(memoryFiles());
  const log = await createLog(opened, logId(0));
  appendMany(log, 50, { epoch: 1 });
  await log.storeSnapshot(5, [utf8Encode("five")]);
  await log.storeSnapshot(50, [utf8Encode("fifty")]);
  await log.truncateTo(10);
  appendMany(log, 1, { epoch: 2 });
  await opened.directory.flush();
  expect((await log.loadSnapshot({ ahead: true }))?.end).toBe(5);
});

test.each([1, 50])("%i unwritten batches of a later epoch invalidate a snapshot", async (count) => {
  const files = memoryFiles();
  const opened = await openOn(files);
  const log = await createLog(opened, logId(0));
  await log.truncateFullyAndStartAt(10, { end: 50, epoch: 1, content: utf8Encode("fifty") });
  expect((await log.loadSnapshot({ ahead: true }))?.end).toBe(50);
  const writable = Promise.withResolvers<void>();
  files.onOperation = ({ kind }) => (kind === "write" ? writable.promise : undefined);
  appendMany(log, count, { epoch: 2 });
  expect(await log.loadSnapshot({ ahead: true })).toBeNull();
  expect(log.writtenEnd).toBe(10);
  writable.resolve();
  await opened.directory.flush();
});
