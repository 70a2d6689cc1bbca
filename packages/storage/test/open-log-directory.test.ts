import { ByteWriter, crc32c, isFailure, Prng, utf8Decode, utf8Encode } from "@sordini/base";
import { buildMarkerBatch } from "@sordini/records";
import type { MemoryFiles } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import {
  FileError,
  type LogDirectory,
  type LogDirectoryOptions,
  openLogDirectory,
  checkLogDirectory,
} from "../src/index.ts";
import { dumpLogFile } from "../src/repair/log-dump.ts";
import {
  appendMany,
  clusterId,
  config,
  createLog,
  directory,
  logId,
  memoryFiles,
  openOn,
  portsWith,
  readAll,
  recordSetAt,
} from "./world.ts";

const meta = `${directory}/meta.properties`;

function optionsFor(files: MemoryFiles): LogDirectoryOptions {
  const events = { onProgress: () => undefined, onOffline: () => undefined };
  const ports = portsWith(files);
  return { ports, rng: new Prng(99), directory, clusterId, nodeId: 1, events, config };
}

async function refusal(files: MemoryFiles, changes: Partial<LogDirectoryOptions> = {}) {
  const result = await openLogDirectory({ ...optionsFor(files), ...changes });
  if (!isFailure(result)) throw new Error("the directory was opened");
  return result;
}

/** A directory with one log of `count` batches, cleanly closed. */
async function written(count: number): Promise<MemoryFiles> {
  const files = memoryFiles();
  const opened = await openOn(files);
  appendMany(await createLog(opened, logId(0)), count);
  await opened.directory.close();
  return files;
}

describe("meta.properties", () => {
  test("is written once in Kafka's format, and identifies the directory (I14)", async () => {
    const files = memoryFiles();
    const first = await openOn(files);
    const { directoryId } = first.directory;
    expect(utf8Decode(files.bytesOf(meta))).toBe(
      `version=1\nsordini.format=2\n` +
        `cluster.id=${clusterId}\nnode.id=1\ndirectory.id=${directoryId}\n` +
        "broker.epoch=0\n",
    );
    await first.directory.close();
    const second = await openOn(files);
    expect(second.directory.directoryId).toBe(first.directory.directoryId);
  });

  test("keeps the latest broker epoch across a power loss (B25)", async () => {
    const files = memoryFiles();
    const { directory: opened } = await openOn(files);
    expect(opened.brokerEpoch).toBe(0);
    opened.recordBrokerEpoch(7);
    opened.recordBrokerEpoch(9);
    opened.recordBrokerEpoch(8);
    await opened.close();
    const again = await openOn(files.losePower(new Prng(1)));
    expect(again.directory.brokerEpoch).toBe(9);
    expect(again.directory.directoryId).toBe(opened.directoryId);
  });

  test("that cannot be written takes the directory offline (I26)", async () => {
    const files = memoryFiles();
    const { directory: opened } = await openOn(files);
    files.onOperation = ({ kind }) => {
      if (kind === "sync") throw new FileError("EIO", "it broke");
    };
    opened.recordBrokerEpoch(7);
    await opened.close();
    expect(opened.online).toBe(false);
  });

  test("of another cluster or node fails the open and releases the lock", async () => {
    const files = await written(1);
    const other = await refusal(files, { clusterId: "another-cluster" });
    expect(other.error).toBe("INCONSISTENT_CLUSTER_ID");
    expect(other.message).toContain(`belongs to cluster ${clusterId}`);
    const node = await refusal(files, { nodeId: 2 });
    expect(node.message).toContain("belongs to node 1, this is node 2");
    await openOn(files);
  });

  test.each(["", "version=2\n", "version=1\ncluster.id=x\nnode.id=one\ndirectory.id=y\n"])(
    "that is invalid (%j) fails the open",
    async (text) => {
      const files = await written(1);
      files.plant(meta, utf8Encode(text));
      expect((await refusal(files)).message).toContain("is invalid");
    },
  );

  test("that is missing although there are logs fails the open", async () => {
    const files = await written(1);
    await files.remove(meta);
    expect((await refusal(files)).message).toContain("contains logs but no meta.properties");
  });
});

test("a locked directory cannot be opened until it is closed", async () => {
  const files = memoryFiles();
  const { directory: opened } = await openOn(files);
  expect((await refusal(files)).message).toContain("in use by this process");
  await opened.close();
  await openOn(files);
  await opened.close(); // This must not release the new owner's lock.
  expect((await refusal(files)).message).toContain("in use by this process");
});

test("after a clean shutdown, logs are complete without being scanned (I25)", async () => {
  const files = await written(40);
  const opened: string[] = [];
  files.onOperation = ({ kind, path }) => void (kind === "read" && opened.push(path));
  const again = await openOn(files);
  expect(again.directory.wasCleanShutdown).toBe(true);
  expect(opened.filter((path) => path.endsWith(".log"))).toEqual([]);
  const log = again.directory.get(logId(0));
  expect(log).toMatchObject({ logStart: 0, logEnd: 40, writtenEnd: 40, durableEnd: 40 });
  files.kill();
});

test("a log created while its directory closes is there afterwards, or refused (I13)", async () => {
  const files = memoryFiles();
  const { directory: closing } = await openOn(files);
  const creating = closing.create(logId(0), config);
  await closing.close();
  const created = await creating;
  const { directory: again } = await openOn(files);
  expect(again.get(logId(0)) !== undefined).toBe(!isFailure(created));
});

// Two concurrent closes would record outdated log states as a clean shutdown.
test("a second close waits for the first one (I25)", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  appendMany(await createLog(opened, logId(0)), 40);
  void opened.directory.close();
  await opened.directory.close(); // The process may exit as soon as either call has resolved.
  const again = await openOn(files.kill());
  expect(again.directory.wasCleanShutdown).toBe(true);
  expect(again.directory.corruptLogs()).toEqual([]);
  expect(again.directory.get(logId(0))?.logEnd).toBe(40);
});

// A corrupt replica can be replaced during a shutdown. The new log must not be journaled after the
// final checkpoint, whose flag makes the next start skip the journal.
test("a log created at any point of a shutdown is either kept or refused (I13)", async () => {
  const outcomes = new Set<string>();
  for (let k = 1; k <= 12; k++) {
    const files = memoryFiles();
    const opened = await openOn(files);
    let operations = 0;
    let creation: ReturnType<LogDirectory["create"]> | undefined;
    files.onOperation = () => {
      operations += 1;
      if (operations === k) creation = opened.directory.create(logId(0), config);
    };
    await opened.directory.close();
    files.onOperation = undefined;
    const created = await creation;
    const isCreated = created !== undefined && !isFailure(created);
    outcomes.add(isCreated ? "created" : "refused");
    const again = await openOn(files.kill());
    expect(again.directory.wasCleanShutdown).toBe(true);
    expect(again.directory.get(logId(0)) !== undefined).toBe(isCreated);
  }
  expect([...outcomes]).toContain("refused");
});

test("without the flag the shutdown was not clean", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  appendMany(await createLog(opened, logId(0)), 3);
  await opened.directory.flush();
  const again = await openOn(files.kill());
  expect(again.directory.wasCleanShutdown).toBe(false);
  expect(again.directory.get(logId(0))?.logEnd).toBe(3);
});

describe("corruption that is found after a clean shutdown", () => {
  test.each([
    ["missing", (bytes: Uint8Array) => bytes.subarray(0, 0)],
    ["shorter", (bytes: Uint8Array) => bytes.subarray(0, -1)],
  ])("a segment that is %s takes the log offline (F16)", async (_, change) => {
    const files = await written(60);
    const path = files.paths().findLast((each) => each.endsWith(".log")) as string;
    files.plant(path, change(files.bytesOf(path)));
    const { directory: opened } = await openOn(files);
    expect(opened.corruptLogs()).toMatchObject([
      { id: logId(0), reason: expect.stringContaining(path), recorded: { logEnd: 60 } },
    ]);
    expect(opened.get(logId(0))).toBeUndefined();
  });

  test("a log stays corrupt until it is deleted, and then its id can be reused", async () => {
    const files = await written(60);
    const path = files.paths().find((each) => each.endsWith(".log")) as string;
    files.plant(path, new Uint8Array(0));
    const first = await openOn(files);
    await first.directory.close();
    const second = await openOn(files);
    expect(second.directory.corruptLogs()).toHaveLength(1);
    const refused = await second.directory.create(logId(0), config);
    expect(refused).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
    await second.directory.delete(logId(0));
    expect(second.directory.corruptLogs()).toEqual([]);
    const log = await createLog(second, logId(0));
    expect(log).toMatchObject({ logStart: 0, logEnd: 0 });
    log.append(recordSetAt(0));
    await second.directory.close();
    const third = await openOn(files);
    expect(third.directory.get(logId(0))?.logEnd).toBe(1);
  });

  test("a corrupt checkpoint marks every log as corrupt", async () => {
    const files = await written(3);
    files.plant(`${directory}/checkpoint`, utf8Encode("garbage"));
    const { directory: opened } = await openOn(files);
    expect(opened.corruptLogs()).toMatchObject([{ reason: expect.stringContaining("checkpoint") }]);
  });
});

test("a checkpoint in an unsupported format fails the open and changes nothing", async () => {
  const files = await written(3);
  const writer = new ByteWriter().raw(utf8Encode("SRC9 from another version"));
  files.plant(`${directory}/checkpoint`, writer.uint32(crc32c(writer.written)).written);
  const contents = () => files.paths().map((path) => [path, files.bytesOf(path)]);
  const before = contents();
  expect((await refusal(files)).message).toContain("checkpoint has an unsupported format");
  expect(contents()).toEqual(before);
});

test("dumpLogFile lists each batch, including a corrupt one", async () => {
  const files = await written(2);
  const path = files.paths().find((each) => each.endsWith(".log")) as string;
  const bytes = files.bytesOf(path).slice();
  bytes[bytes.length - 1] = (bytes.at(-1) as number) ^ 1;
  files.plant(path, bytes);
  const rows = [];
  for await (const row of dumpLogFile({ files, crc32c }, path)) rows.push(row);
  const sizeBytes = bytes.length / 2;
  const common = {
    leaderEpoch: 0,
    recordCount: 1,
    compression: "none",
    sizeBytes,
    producerId: -1,
    producerEpoch: -1,
    isTransactional: false,
    marker: null,
  };
  expect(rows).toEqual([
    { ...common, position: 0, baseOffset: 0, lastOffset: 0, crcValid: true, maxTimestamp: 1000 },
    {
      ...common,
      position: sizeBytes,
      baseOffset: 1,
      lastOffset: 1,
      crcValid: false,
      maxTimestamp: 1001,
    },
  ]);
});

test("dumpLogFile shows a marker's producer and result", async () => {
  const files = await written(1);
  const path = files.paths().find((each) => each.endsWith(".log")) as string;
  const marker = { result: "abort", coordinatorEpoch: 3 } as const;
  const producer = { producerId: 7, producerEpoch: 2 };
  files.plant(path, buildMarkerBatch({ ...producer, ...marker }, { timestamp: 0, crc32c }));
  const rows = [];
  for await (const row of dumpLogFile({ files, crc32c }, path)) rows.push(row);
  expect(rows).toMatchObject([{ ...producer, isTransactional: true, marker }]);
});

test("a recreated log never contains the deleted log's records (I46)", async () => {
  const files = memoryFiles();
  const opened = await openOn(files);
  appendMany(await createLog(opened, logId(0)), 5);
  await opened.directory.delete(logId(0));
  const log = await createLog(opened, logId(0));
  expect(log.logEnd).toBe(0);
  appendMany(log, 2, { epoch: 3 });
  await opened.directory.flush();
  const again = (await openOn(files.losePower(new Prng(5)))).directory.get(logId(0));
  expect(again?.logEnd).toBe(2);
  expect((await readAll(again ?? log)).length).toBeGreaterThan(0);
});

describe("checkLogDirectory", () => {
  const check = (files: MemoryFiles, changes = {}) =>
    checkLogDirectory({ files, directory, clusterId, nodeId: 1, ...changes });

  test("changes nothing, and returns the error that opening would", async () => {
    const files = await written(3);
    const changes: string[] = [];
    files.onOperation = ({ kind }) => {
      if (!["open", "close", "list", "read"].includes(kind)) changes.push(kind);
    };
    expect(await check(files)).toBeNull();
    expect(await check(memoryFiles())).toBeNull();
    expect((await check(files, { nodeId: 2 }))?.message).toMatch(
      /belongs to node 1, this is node 2/,
    );
    expect((await check(files, { clusterId: "other" }))?.error).toBe("INCONSISTENT_CLUSTER_ID");
    expect(changes).toEqual([]);
  });

  test.each(["checkpoint", "journal-0", "meta.properties"])(
    "detects an inaccessible %s",
    async (name) => {
      const files = await written(3);
      files.onOperation = ({ kind, path }) => {
        if (kind !== "open" || !path.endsWith(name)) return;
        throw new FileError("EACCES", `${path}: permission denied`);
      };
      expect((await check(files))?.message).toMatch(/^Cannot open \/data: .*read and write access/);
    },
  );
});

describe("a directory that lost its checkpoint", () => {
  async function lost(): Promise<MemoryFiles> {
    const files = await written(3);
    files.unlink(`${directory}/checkpoint`);
    return files;
  }

  test("remembers across restarts that logs may be missing", async () => {
    const files = await lost();
    expect((await openOn(await written(1))).directory.inventoryLoss).toBeNull();
    for (const opened of [await openOn(files), await openOn(files.kill())]) {
      expect(opened.directory.inventoryLoss).toBe(`${directory}/checkpoint is missing`);
    }
  });

  test("a log that is marked missing is corrupt, and cannot be repaired", async () => {
    const files = await lost();
    const { directory: opened } = await openOn(files);
    expect(await opened.markMissing(logId(7))).toBeNull();
    const named = opened.corruptLogs().find(({ id }) => id.partition === 7);
    expect(named?.reason).toMatch(/^the log is not in .*: .*checkpoint is missing$/);
    expect(await opened.create(logId(7), config)).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
    const { directory: again } = await openOn(files.kill());
    expect(again.corruptLogs().map(({ id }) => id.partition)).toContain(7);
    expect(await again.repair(logId(7))).toMatchObject({
      message: expect.stringContaining("contains no files: nothing can be recovered"),
    });
  });
});
