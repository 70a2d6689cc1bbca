import { Prng } from "@sordini/base";
import { batchSizeAt, leaderEpochAt } from "@sordini/records";
import { expect, test } from "vitest";
import { LogCorruptError, type PartitionLog, type RangeSource } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  openUntailed,
  recordsIn,
} from "./cleaning-world.ts";
import { appendMany, batchAt, createLog, logId, memoryFiles, readAll, TestClock } from "./world.ts";

type Replica = Awaited<ReturnType<typeof replicaWith>>;

/** Returns a log of 12 batches in two epochs. With `keys` it is compactable, but not cleaned. */
async function replicaWith(segmentBytesMax: number, keys?: string) {
  const files = memoryFiles();
  const opened = await openUntailed(files, new TestClock());
  const settings = { segmentBytesMax, compaction: keys === undefined ? null : compaction };
  const log = await createLog(opened, logId(0), settings);
  for (let i = 0; i < 12; i++) {
    const epoch = i < 2 ? 0 : 3;
    if (keys === undefined) appendMany(log, 1, { epoch, valueBytes: 2 });
    else appendKeyed(log, [[keys.charAt(i), `${i}`]], { timestamp: 1000, epoch });
  }
  await opened.directory.flush();
  const first = (kind = "log") => files.paths().find((path) => path.endsWith(`.${kind}`))!;
  const flip = (position: number, { bit = 1, kind = "log" } = {}) => {
    const path = first(kind);
    files.corrupt(path, { position, value: files.bytesOf(path)[position]! ^ bit });
  };
  return { files, opened, log, first, flip };
}

const keys = "abbbbbbbbcdb";

async function clean({ log }: Replica): Promise<void> {
  log.sealBelow(log.logEnd);
  await log.clean(cleaningUpTo(log.logEnd));
}

async function verify({ integrity }: PartitionLog) {
  expect(await integrity.verify({ segments: "all", pace: async () => true })).toBe(true);
  return integrity.corruptRanges;
}

function sourceOf({ log }: Replica, cleanings: number[] = []): RangeSource {
  return {
    read: (request) => log.integrity.readRange(request),
    needsCleaning: (end) => void cleanings.push(end),
  };
}

async function repair({ log }: Replica, source: Replica): Promise<void> {
  const ranges = await verify(log);
  expect(ranges).toHaveLength(1);
  expect(await log.integrity.repair(ranges[0]!, [sourceOf(source)])).toBe(true);
  expect(await verify(log)).toEqual([]);
}

test.each([
  ["a sealed", 220, undefined],
  ["a compacted", 4000, keys],
])("a flip in any byte of %s segment is never served, and is repaired", async (_, size, keyed) => {
  const [own, other] = [await replicaWith(size, keyed), await replicaWith(150, keyed)];
  if (keyed !== undefined) await Promise.all([clean(own), clean(other)]);
  const expected = await recordsIn(own.log);
  const { length } = own.files.bytesOf(own.first());
  for (let position = 0; position < length; position++) {
    own.flip(position, { bit: 1 << (position % 5) });
    await expect(readAll(own.log, { bytesMax: 1 })).rejects.toThrow(LogCorruptError);
    await repair(own, other);
    expect(await recordsIn(own.log)).toEqual(expected);
  }
});

test("a batch cannot move among the offsets that compaction has freed", async () => {
  const own = await replicaWith(4000, keys);
  await clean(own);
  own.flip(7); // This changes the base offset from 0 to 1.
  await expect(own.log.read({ offset: 0, bytesMax: 1, end: 12 })).rejects.toThrow(LogCorruptError);
});

test("a replica supplies the batches that follow its own corrupt length field", async () => {
  const [own, other] = [await replicaWith(4000), await replicaWith(4000)];
  own.flip(400);
  other.flip(11);
  await repair(own, other);
  await repair(other, own);
});

test("a less compacted replica must clean before it supplies different batches", async () => {
  const [own, other] = [await replicaWith(4000, keys), await replicaWith(150, keys)];
  await clean(own);
  own.flip(65);
  await repair(own, other); // Both have the same first batch.
  const filler = batchSizeAt(own.files.bytesOf(own.first()), 0);
  own.flip(filler + 30);
  await repair(own, other); // The CRC shows that this was a filler.
  for (const position of [18, 30]) own.flip(filler + position);
  const [range] = await verify(own.log);
  const cleanings: number[] = [];
  expect(await own.log.integrity.repair(range!, [sourceOf(other, cleanings)])).toBe(false);
  expect(cleanings).toEqual([12]);
  await clean(other);
  await repair(own, other);
});

// The only source may be a removed replica, which never compacts.
test("adjacent batches that are recognizably the same need no cleaning", async () => {
  const distinct = "abcdefghijkl";
  const [own, other] = [await replicaWith(4000, distinct), await replicaWith(150, distinct)];
  await clean(own);
  await own.opened.directory.close();
  // The index would prove the copy by its block's checksum.
  own.files.unlink(own.first("index"));
  const { directory } = await openUntailed(own.files, new TestClock());
  const log = directory.get(logId(0))!;
  const second = batchSizeAt(own.files.bytesOf(own.first()), 0);
  for (const position of [65, second + 65, second + 18]) own.flip(position);
  // The second batch has lost both its CRC and its content, so it could have been any other.
  expect(await log.integrity.repair((await verify(log))[0]!, [sourceOf(other)])).toBe(false);
  own.flip(second + 18);
  await repair({ ...own, log }, other);
  expect(await recordsIn(log)).toEqual(await recordsIn(other.log));
});

test("a replica that has diverged supplies nothing", async () => {
  const { log } = await replicaWith(4000);
  expect((await log.integrity.readRange({ from: 4, to: 5, epoch: 2 })).batches).toHaveLength(0);
});

test("a corrupt batch below the log start needs no other replica", async () => {
  const own = await replicaWith(4000);
  await own.log.raiseLogStart(5);
  const expected = await readAll(own.log);
  own.flip(100);
  expect(await own.log.integrity.repair((await verify(own.log))[0]!, [])).toBe(true);
  expect([await verify(own.log), await readAll(own.log)]).toEqual([[], expected]);
});

test("the checksum reveals a valid batch that a misdirected write has put there", async () => {
  const [own, other] = [await replicaWith(220), await replicaWith(150)];
  for (const [position, value] of batchAt(0, { valueBytes: 2, timestamp: 7 }).entries()) {
    own.files.corrupt(own.first(), { position, value });
  }
  await repair(own, other);
  expect(await readAll(own.log)).toEqual(await readAll(other.log));
});

test("a sealed segment gets its index file without the scrubber", async () => {
  const own = await replicaWith(220);
  await own.opened.directory.close();
  expect(own.files.paths().filter((path) => path.endsWith(".index"))).toHaveLength(4);
});

test("a corrupt index file is rewritten", async () => {
  const kind = "index";
  const own = await replicaWith(220);
  await verify(own.log);
  const expected = own.files.bytesOf(own.first(kind)).slice();
  for (let position = 0; position < expected.length; position++) {
    own.flip(position, { kind });
    expect(await verify(own.log)).toEqual([]);
    expect(own.files.bytesOf(own.first(kind))).toEqual(expected);
  }
});

test("a crash at any point of rewriting the active segment leaves a repairable log", async () => {
  const other = await replicaWith(150, keys);
  await clean(other);
  for (let crashAt = 0; ; crashAt++) {
    let isDone = false;
    const own = await replicaWith(4000, keys);
    own.flip(300);
    const [range] = await verify(own.log);
    let count = 0;
    const files = await new Promise<Replica["files"]>((resolve) => {
      own.files.onOperation = () => {
        if (count++ === crashAt) resolve(own.files.losePower(new Prng(crashAt)));
      };
      void own.log.integrity.repair(range!, [sourceOf(other)]).then(() => {
        isDone = count <= crashAt;
        if (isDone) resolve(own.files.losePower(new Prng(crashAt)));
      });
    });
    const log = (await openUntailed(files, new TestClock())).directory.get(logId(0))!;
    if (!isDone && (await verify(log)).length > 0) await repair({ ...own, log }, other);
    expect(await recordsIn(log)).toEqual(expect.arrayContaining(await recordsIn(other.log)));
    if (isDone) break;
  }
});

test("a truncation does not wait for a throttled verification or a silent source", async () => {
  const own = await replicaWith(4000);
  own.flip(700);
  const [range] = await verify(own.log);
  const asked = Promise.withResolvers<void>();
  const read = () => new Promise<null>(() => asked.resolve());
  const repairing = own.log.integrity.repair(range!, [{ ...sourceOf(own), read }]);
  const resumed = Promise.withResolvers<boolean>();
  const pace = async (bytes: number) => bytes === 0 || resumed.promise;
  const verifying = own.log.integrity.verify({ segments: "all", pace });
  await asked.promise;
  await own.log.truncateTo(3);
  resumed.resolve(true);
  expect([await repairing, await verifying]).toEqual([false, true]);
  expect(own.log.integrity.corruptRanges).toEqual([]);
});

test("bad sectors block only their own batches, and one repair replaces them all", async () => {
  const [own, other] = [await replicaWith(1 << 20), await replicaWith(1 << 20)];
  for (const { log, opened } of [own, other]) {
    appendMany(log, 20, { epoch: 3, valueBytes: 20_000 });
    await opened.directory.flush();
  }
  for (const position of [30_000, 290_000]) own.files.makeUnreadable(own.first(), position);
  await expect(readAll(own.log)).rejects.toThrow(LogCorruptError);
  expect(await readAll(own.log, { end: 12 })).toEqual(await readAll(other.log, { end: 12 }));
  await repair(own, other);
  expect(await recordsIn(own.log)).toEqual(await recordsIn(other.log));
});

test("a gap in the source is filled separately for each leader epoch", async () => {
  const [own, other] = [await replicaWith(4000, keys), await replicaWith(4000, keys)];
  const size = batchSizeAt(own.files.bytesOf(own.first()), 0);
  for (const batch of [1, 2]) own.flip((batch + 1) * size - 1);
  const [range] = await verify(own.log);
  expect(range).toMatchObject({ from: 1, to: 3 });
  const read = () => other.log.integrity.readRange({ from: 3, to: 4, epoch: 3 });
  expect(await own.log.integrity.repair(range!, [{ ...sourceOf(other), read }])).toBe(true);
  expect(await verify(own.log)).toEqual([]);
  const { batches } = await own.log.integrity.readRange({ from: 1, to: 3, epoch: 3 });
  expect([0, batchSizeAt(batches, 0)].map((at) => leaderEpochAt(batches, at))).toEqual([0, 3]);
});
