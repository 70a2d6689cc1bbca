import { setImmediate as nextTick } from "node:timers/promises";
import { type FileOperation, MemoryFiles } from "@sordini/storage-testing";
import { beforeAll, describe, expect, test } from "vitest";
import { FileError, type PartitionLog, asStorageError } from "../src/index.ts";
import {
  appendKeyed,
  cleaningUpTo,
  compaction,
  openUntailed,
  recordsIn,
} from "./cleaning-world.ts";
import { config, createLog, logId, type Opened, readAll, TestClock } from "./world.ts";

// Enumerates schedules (docs/design/storage.md#closing-a-log). Each one holds a job of a log at its
// k-th file operation, starts an event, lets the event get as far as it can, releases the job and
// checks the outcome.

const id = logId(0);
const recordCount = 12;
const smallSegments = { compaction, segmentBytesMax: 200 };
const snapshotContent = (value: number) => [new Uint8Array([value])];

interface World {
  readonly files: MemoryFiles;
  readonly opened: Opened;
  readonly log: PartitionLog;
}

type Job = (world: World) => Promise<unknown>;

const jobs: Readonly<Record<string, Job>> = {
  read: ({ log }) => readFrom(log, 1),
  "time lookup": ({ log }) => log.offsetForTimestamp(7),
  "largest timestamp lookup": ({ log }) => log.offsetOfLargestTimestamp({ end: log.logEnd }),
  cleaning: ({ log }) => log.clean(cleaningUpTo(log.logEnd)),
  retention: ({ log }) => log.raiseLogStart(Math.min(8, log.logEnd)),
  truncation: ({ log }) => log.truncateTo(3),
  reset: ({ log }) =>
    log.truncateFullyAndStartAt(20, { end: 20, epoch: 0, content: new Uint8Array(1) }),
  "snapshot store": ({ log }) => log.storeSnapshot(10, snapshotContent(0)),
  "snapshot load": ({ log }) => log.loadSnapshot(),
  // The appends are large enough to start a checkpoint, which syncs the log in the background.
  "append and checkpoint": ({ log, opened }) => {
    for (let i = 0; i < 3; i++) appendKeyed(log, [["big", "x".repeat(3000)]], { timestamp: 1 });
    return opened.directory.flush();
  },
};

/** Each of these ends the old log, so that its name may be used again. */
const removals: Readonly<Record<string, Job>> = {
  deleted: ({ opened }) => opened.directory.delete(id),
  "quarantined as a stray": ({ opened }) => opened.directory.quarantine(id, "stray"),
  "corrupted at its start and quarantined": async (world) => {
    await corrupt(world, 0);
    await world.opened.directory.quarantine(id, "damaged");
  },
  "corrupted at its end and deleted": async (world) => {
    await corrupt(world, -1);
    await world.opened.directory.delete(id);
  },
};

describe.each(Object.entries(jobs))("%s, held at each file operation,", (_, job) => {
  test.each(Object.entries(removals))("spares the successor of a log %s", async (_, remove) => {
    const failures = await enumerate(job, async (world) => {
      await remove(world);
      const successor = await createLog(world.opened, id, smallSegments);
      fill(successor, 1);
      await successor.storeSnapshot(4, snapshotContent(1));
      return () => checkSuccessor(world);
    });
    expect(failures).toEqual([]);
  });

  test("ends before its log is deleted from a full disk", async () => {
    const failures = await enumerate(job, async (world) => {
      const { directory } = world.opened;
      await exhaust(world);
      await directory.delete(id);
      const lateOperations = recordOperations(world.files, id.topicId);
      return async () => {
        expect(lateOperations).toEqual([]);
        expect(directory.outage).toBe("exhausted");
        const restarted = await reopen(world.files);
        expect([restarted.directory.get(id), restarted.directory.corruptLogs()]).toEqual([
          undefined,
          [],
        ]);
      };
    });
    expect(failures).toEqual([]);
  });

  test("ends before its directory is closed", async () => {
    const failures = await enumerate(job, async ({ files, opened }) => {
      await opened.directory.close();
      const lateOperations = recordOperations(files, "/");
      return async () => {
        expect(lateOperations).toEqual([]);
        const { directory } = await reopen(files);
        expect([directory.wasCleanShutdown, directory.corruptLogs()]).toEqual([true, []]);
        await readAll(directory.get(id) as PartitionLog);
      };
    });
    expect(failures).toEqual([]);
  });

  test.each(["cleaning", "retention", "truncation"])("does not collide with %s", async (other) => {
    const failures = await enumerate(job, async (world) => {
      await jobs[other]?.(world);
      return async () => {
        const { files, opened, log } = world;
        expect([opened.offline, opened.directory.corruptLogs()]).toEqual([[], []]);
        const records = await recordsIn(log);
        const { directory } = await reopen(files);
        expect(await recordsIn(directory.get(id) as PartitionLog)).toEqual(records);
      };
    });
    expect(failures).toEqual([]);
  });
});

/** An event that happens while a job is held. It resolves to a check to run after the job. */
type Event = (world: World) => Promise<() => Promise<void>>;

/** Runs one schedule for each file operation of `job` and describes those that failed. */
async function enumerate(job: Job, event: Event): Promise<string[]> {
  const failures: string[] = [];
  for (let k = 1; ; k++) {
    const world = await filledLog();
    const hold = holdOperation(world.files, k);
    const running = job(world).catch(asStorageError);
    await nextTick(); // The in-memory disk needs only microtasks, so the job is held or done now.
    if (hold.operation === undefined) return k > 1 ? failures : ["The job used no file."];
    const happening = event(world);
    const ended = Promise.all([happening, running]);
    void nextTick().then(hold.release);
    try {
      const [check] = await ended;
      await nextTick();
      await check();
    } catch (error) {
      const { kind, path } = hold.operation;
      failures.push(`operation ${k} (${kind} ${path}): ${String(error)}`);
    }
  }
}

let filledDisk: MemoryFiles;

/** Writes a log with six segments and a snapshot, and an empty second log. */
beforeAll(async () => {
  filledDisk = new MemoryFiles();
  const opened = await openUntailed(filledDisk, new TestClock());
  const log = await createLog(opened, id, smallSegments);
  await createLog(opened, logId(1));
  fill(log, 0);
  await log.storeSnapshot(6, snapshotContent(0));
  await opened.directory.close();
});

/** Opens a copy of the filled disk, so that none of the log is cached. */
async function filledLog(): Promise<World> {
  const files = new MemoryFiles(filledDisk.image());
  const opened = await openUntailed(files, new TestClock());
  const log = opened.directory.get(id) as PartitionLog;
  log.reconfigure({ ...config, compaction, segmentBytesMax: 500 }); // The cleaner merges segments.
  return { files, opened, log };
}

/** Every other record has the same key, so that the cleaner changes every segment. */
function fill(log: PartitionLog, epoch: number): void {
  for (let offset = 0; offset < recordCount; offset++) {
    const key = offset % 2 === 0 ? "same" : `k${offset}`;
    appendKeyed(log, [[key, `${epoch}/${offset}`]], { timestamp: offset, epoch });
  }
}

/** Reads to the end of the log, or until the next offset has been removed from it. */
async function readFrom(log: PartitionLog, start: number): Promise<void> {
  for (let offset = start; offset >= log.logStart && offset < log.logEnd;) {
    const { nextOffset } = await log.read({ offset, bytesMax: 1, end: log.logEnd });
    if (nextOffset === offset) return;
    offset = nextOffset;
  }
}

function holdOperation(files: MemoryFiles, k: number) {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  const hold = { operation: undefined as FileOperation | undefined, release };
  let count = 0;
  files.onOperation = (operation) => {
    if (++count !== k) return undefined;
    hold.operation = operation;
    return promise;
  };
  return hold;
}

/** Collects the operations that begin from now on under paths that contain `fragment`. */
function recordOperations(files: MemoryFiles, fragment: string): readonly FileOperation[] {
  const operations: FileOperation[] = [];
  files.onOperation = (operation) => {
    if (operation.path.includes(fragment)) operations.push(operation);
  };
  return operations;
}

/** Overwrites the start of the segment at `index` and lets a reader find the corruption. */
async function corrupt({ files, log }: World, index: number): Promise<void> {
  const segments = files.paths().filter((path) => /0-A+Q-0\/\d+\.log$/.test(path));
  const path = segments.at(index);
  if (path === undefined) return; // A reset has removed them all.
  const file = await files.open(path, "write");
  await file.write([new Uint8Array(40)], 0);
  await file.close();
  await readFrom(log, log.logStart).catch(asStorageError);
}

/** Fills the disk, and triggers the outage with a write to another log. */
async function exhaust({ files, opened }: World): Promise<void> {
  files.onOperation = ({ kind, path }) => {
    if (kind === "write") throw new FileError("ENOSPC", path);
  };
  const other = opened.directory.get(logId(1)) as PartitionLog;
  const snapshot = { end: 1, epoch: 0, content: new Uint8Array(1) };
  await other.truncateFullyAndStartAt(1, snapshot).catch(asStorageError);
}

/** Starts on a copy of the disk, as after a kill. */
function reopen(files: MemoryFiles): Promise<Opened> {
  return openUntailed(new MemoryFiles(files.image()), new TestClock());
}

/** The new log must be intact now, after a kill, and after a clean restart. */
async function checkSuccessor({ files, opened }: World): Promise<void> {
  await checkIntact(opened);
  await checkIntact(await reopen(files));
  await opened.directory.close();
  await checkIntact(await reopen(files));
}

async function checkIntact({ directory, offline }: Opened): Promise<void> {
  expect([offline, directory.corruptLogs()]).toEqual([[], []]);
  const log = directory.get(id) as PartitionLog;
  const values = (await recordsIn(log)).map(({ value }) => value);
  expect(values).toEqual(Array.from({ length: recordCount }, (_, offset) => `1/${offset}`));
  expect(await log.loadSnapshot({ ahead: true })).toMatchObject({ end: 4, epoch: 1 });
}
