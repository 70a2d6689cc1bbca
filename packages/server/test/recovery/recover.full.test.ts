import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LogSink, utf8Encode } from "@sordini/base";
import { logConfigOf } from "@sordini/broker";
import { systemCrc32c } from "@sordini/compression/crc";
import { DirectoryRaftFiles, recoveredRecords, writeRecovered } from "@sordini/controller";
import { emptyImage, partitionOf, replayAll, topicConfig } from "@sordini/metadata";
import { NodeFiles } from "@sordini/node-ports/files";
import { StoreDirectory } from "@sordini/node-ports/raft-store";
import { systemRng } from "@sordini/node-ports/random";
import { BatchBuilder, stampBatch } from "@sordini/records";
import { ServerError } from "@sordini/server-config/server-error";
import { type LogDirectory, type PartitionLog, repairDirectoryName } from "@sordini/storage";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openLogsOffline } from "../../src/offline-logs.ts";
import {
  type ExaminedDirectory,
  examineDirectories,
  lockOrThrowInUse,
} from "../../src/recovery/examined-directory.ts";
import { rebuildTopics } from "../../src/recovery/rebuild-topics.ts";
import { executeRecovery, planRecovery } from "../../src/recovery/recover-quorum.ts";

// These tests cover the validation of a recovery's input and the cleanup of abandoned recoveries.

const ignore = (): void => undefined;
const silent = { debug: ignore, info: ignore, warn: ignore, error: ignore };

let root = "";
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "sordini-recover-test-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(root, { recursive: true });
});

/** Creates a metadata directory whose log ends at the given index and term. */
async function metadataDirectory(name: string, index: number, term = 3): Promise<string> {
  const directory = join(root, name);
  fs.mkdirSync(directory);
  await writeRecovered(
    {
      location: new StoreDirectory(join(directory, "log")),
      files: new DirectoryRaftFiles(new NodeFiles(), directory),
      crc32c: systemCrc32c,
      rng: systemRng(),
      clusterId: "cluster",
    },
    {
      nodeId: 1,
      at: { index, term },
      records: recoveredRecords(emptyImage, { brokerEpoch: 0, topics: [] }),
    },
  );
  return directory;
}

const choices = { nodeId: 1, rebuildsTopics: false, names: new Map<string, string>() };

/** Returns the message of the ServerError that examining the paths throws. */
async function refusalOf(paths: readonly string[]): Promise<string> {
  try {
    await (await examineDirectories(paths)).release();
  } catch (error) {
    if (error instanceof ServerError) return error.message;
    throw error;
  }
  return "nothing";
}

test("file system errors are reported with advice", async () => {
  const directory = await metadataDirectory("one", 7);
  const file = join(root, "file");
  fs.writeFileSync(file, "");
  expect(await refusalOf([file])).toMatch(/^\S+file: .*expected a directory but found a file/);
  expect(await refusalOf([join(root, "none")])).toMatch(/contains no metadata log\. Specify/);
  vi.stubEnv("TMPDIR", join(root, "nowhere"));
  expect(await refusalOf([directory])).toMatch(/nowhere.*is missing.*check the path/);
  vi.unstubAllEnvs();
  fs.rmSync(join(directory, ".lock"));
  fs.mkdirSync(join(directory, ".lock"));
  expect(await refusalOf([directory])).toMatch(/\.lock is not a Sordini lock file.*Move it away/);
});

test("a recovery removes the output of an earlier, uncommitted one", async () => {
  const directory = await metadataDirectory("one", 7);
  const other = await metadataDirectory("two", 5);
  const leftovers = [directory, other].map((each) => join(each, "recovered-20260101T000000Z"));
  for (const leftover of leftovers) fs.mkdirSync(leftover);
  const locked = await examineDirectories([directory, other]);
  await executeRecovery(planRecovery(locked.directories, choices), silent);
  await locked.release();
  expect(leftovers.filter((each) => fs.existsSync(each))).toEqual([]);
});

// Entries committed in a later term replace a longer log's entries from an earlier term.
test("chooses the highest term, and then the longest log", async () => {
  const paths = [
    await metadataDirectory("long", 900, 3),
    await metadataDirectory("later", 5, 4),
    await metadataDirectory("later-and-shorter", 4, 4),
  ];
  for (const order of [paths, paths.toReversed()]) {
    const locked = await examineDirectories(order);
    await locked.release();
    expect(planRecovery(locked.directories, choices).chosen.metadata).toBe(join(root, "later"));
  }
});

/** Returns the directory with a different snapshot payload. */
function withSnapshot(directory: ExaminedDirectory, json: string): ExaminedDirectory {
  return { ...directory, salvaged: { ...directory.salvaged, snapshotPayload: utf8Encode(json) } };
}

test("refuses to discard records of a newer version in any directory", async () => {
  const paths = [await metadataDirectory("one", 7), await metadataDirectory("two", 5)];
  const locked = await examineDirectories(paths);
  await locked.release();
  const [one, two] = locked.directories as [ExaminedDirectory, ExaminedDirectory];
  const newer = withSnapshot(two, '[{"kind":"quota","v":1}]');
  expect(() => planRecovery([one, newer], choices)).toThrow(
    /^\S+two: .*was written by a newer Sordini.*run the recovery with that version/,
  );
  const foreign = withSnapshot(one, "no batch");
  expect(() => planRecovery([foreign, two], choices)).toThrow(
    /^Cannot read the snapshot in \S+one: .*not valid JSON.*Omit this directory/,
  );
  expect(planRecovery([withSnapshot(two, "no batch"), one], choices).chosen).toBe(one);
});

test("takes the cluster id from the log directory if the metadata is lost", async () => {
  const properties =
    "version=1\nsordini.format=2\n" +
    "cluster.id=ours\nnode.id=2\ndirectory.id=4zCVxssY5hoELdZ4h0ZW3g\n";
  fs.writeFileSync(join(root, "meta.properties"), properties);
  fs.mkdirSync(join(root, "__cluster_metadata-0"));
  const locked = await examineDirectories([root, await metadataDirectory("foreign", 7)]);
  await locked.release();
  const plan = planRecovery(locked.directories.slice(0, 1), choices);
  expect(plan).toMatchObject({ clusterId: "ours", nodeId: 2 });
  expect(() => planRecovery(locked.directories, choices)).toThrow(
    "different clusters: ours, cluster",
  );
});

const topicId = "sx7HWxFfzvn2oU3f_DRzvA";

/** Creates a log directory with one empty partition. Node 1 uses `root` itself. */
function logDirectory(nodeId: number, partition: number, clusterId = "ours"): string {
  const directory = nodeId === 1 ? root : join(root, `broker-${nodeId}`);
  fs.mkdirSync(join(directory, `${topicId}-${partition}`), { recursive: true });
  fs.mkdirSync(join(root, "__cluster_metadata-0"), { recursive: true });
  fs.writeFileSync(
    join(directory, "meta.properties"),
    `version=1\nsordini.format=2\n` +
      `cluster.id=${clusterId}\nnode.id=${nodeId}\ndirectory.id=4zCVxssY5hoELdZ4h0ZW3g\n`,
  );
  return directory;
}

test("finds the logs of additional brokers once, whether or not they are listed", async () => {
  logDirectory(1, 0);
  logDirectory(1001, 1);
  const listed = logDirectory(2001, 2);
  fs.mkdirSync(join(listed, "__cluster_metadata-0"));
  const locked = await examineDirectories([listed, root]);
  await locked.release();
  const [topic] = planRecovery(locked.directories, choices).lostTopics;
  expect(topic?.logs.map(({ nodeId }) => nodeId)).toEqual([2001, 1, 1001]);
});

test("refuses an additional broker that is running or belongs to another cluster", async () => {
  logDirectory(1, 0);
  const lock = await lockOrThrowInUse(logDirectory(1001, 1, "theirs"));
  expect(await refusalOf([root])).toMatch(/broker-1001 is in use/);
  await lock.release();
  expect(await refusalOf([root])).toMatch(/broker-1001 belongs to cluster theirs, not ours/);
});

/** Rebuilds the only partition of the only topic, with the directories locked. */
async function rebuiltPartition(log: LogSink = silent, names = choices.names) {
  const locked = await examineDirectories([root]);
  try {
    const plan = planRecovery(locked.directories, { ...choices, names });
    const [topic] = await rebuildTopics(plan, log);
    return topic?.partitions[0];
  } finally {
    await locked.release();
  }
}

const firstSegment = `${topicId}-0/${"0".repeat(20)}.log`;

test("chooses the replica whose acknowledged records are only in its journal", async () => {
  await appendAndCrash(1, 2);
  const path = await appendAndCrash(1001, 3);
  // A power loss discards the writes to a segment that has not been synced.
  fs.truncateSync(join(path, firstSegment));
  expect(await rebuiltPartition()).toMatchObject({ best: 1001, replicas: [1001, 1] });
});

test("rebuilds a topic whose only log is only in the journal", async () => {
  const path = await appendAndCrash(1001, 3);
  logDirectory(1, 0);
  for (const each of [root, path]) fs.rmSync(join(each, `${topicId}-0`), { recursive: true });
  expect(await rebuiltPartition()).toMatchObject({ best: 1001, replicas: [1001] });
  expect(fs.readdirSync(root)).not.toContain("checkpoint");
});

test("refuses a name for a topic id that is not being rebuilt", async () => {
  await appendSegments(1, [5]);
  const mistyped = new Map([[topicId.toLowerCase(), "orders"]]);
  await expect(rebuiltPartition(silent, mistyped)).rejects.toThrow(/^Cannot name topic .*orders/);
  expect(await rebuiltPartition(silent, new Map([[topicId, "orders"]]))).toMatchObject({ best: 1 });
});

/** Opens a stopped broker's directory, as an offline tool does. */
async function withLogs(path: string, action: (opened: LogDirectory) => Promise<unknown>) {
  const opened = (await openLogsOffline(path, silent)) as LogDirectory;
  await action(opened);
  await opened.close();
}

test("a corrupt replica becomes a follower if an intact one has all of its records", async () => {
  const path = await appendAndCrash(1, 3);
  await appendAndCrash(1001, 3);
  await withLogs(path, (opened) => opened.flush());
  fs.truncateSync(join(path, firstSegment));
  expect(await rebuiltPartition()).toMatchObject({ best: 1001, replicas: [1001, 1] });
});

test("a corrupt replica that may be ahead must be repaired first", async () => {
  await appendAndCrash(1, 2);
  const path = await appendAndCrash(1001, 3);
  fs.rmSync(join(path, "checkpoint"));
  await expect(rebuiltPartition()).rejects.toThrow(/broker-1001.* is corrupt.*log repair/);
  await withLogs(path, (opened) => opened.repair({ topicId, partition: 0 }));
  const freeBytes = vi.spyOn(NodeFiles.prototype, "freeBytes").mockResolvedValue(1 << 20);
  await expect(rebuiltPartition()).rejects.toThrow(/quarantine requires \d+ free bytes/);
  freeBytes.mockRestore();
  const warn = vi.fn();
  expect(await rebuiltPartition({ ...silent, warn })).toMatchObject({ best: 1001 });
  expect(warn).toHaveBeenCalledWith(
    "Quarantined a copy of a replica whose leader was once corrupt",
    { path: copiesIn(root)[0], leader: 1001, logEnd: 2 },
  );
  expect(copiesIn(root).map(segmentsIn)).toEqual([segmentsIn(join(root, `${topicId}-0`))]);
});

test("reports a diverged replica that is corrupt, but does not copy it", async () => {
  await appendSegments(1, [5, 6]);
  const path = await appendSegments(1001, [5, 5, 5]);
  fs.truncateSync(join(path, firstSegment));
  const warn = vi.fn();
  await rebuiltPartition({ ...silent, warn });
  expect(warn).toHaveBeenCalledWith("An unreadable replica had records that the leader lacks", {
    path: join(path, `${topicId}-0`),
    leader: 1,
    logEnd: 3,
  });
  expect(copiesIn(path)).toEqual([]);
});

function copiesIn(directory: string): string[] {
  return fs.globSync(join(directory, "quarantine", "*"));
}

function segmentsIn(directory: string) {
  const names = fs.readdirSync(directory).filter((name) => name.endsWith(".log"));
  return names.toSorted().map((name) => ({ name, bytes: fs.readFileSync(join(directory, name)) }));
}

test("a replica whose records have all been deleted is ahead of an outdated one", async () => {
  await appendAndCrash(1, 2);
  await withLogs(await appendAndCrash(1001, 3), async (opened) => {
    await opened.get({ topicId, partition: 0 })?.raiseLogStart(3);
  });
  expect(await rebuiltPartition()).toMatchObject({ best: 1001 });
  expect(copiesIn(root)).toEqual([]);
});

test("an intact replica leads instead of a repaired one of the same length", async () => {
  const path = await appendAndCrash(1, 3);
  await appendAndCrash(1001, 3);
  await withLogs(path, (opened) => opened.flush());
  fs.truncateSync(join(path, firstSegment));
  await withLogs(path, (opened) => opened.repair({ topicId, partition: 0 }));
  expect(await rebuiltPartition()).toMatchObject({ best: 1001 });
});

test("an interrupted repair of the most advanced replica must be finished first", async () => {
  await appendAndCrash(1, 2);
  const path = await appendAndCrash(1001, 3);
  await withLogs(path, (opened) => opened.flush());
  fs.renameSync(join(path, `${topicId}-0`), join(path, `${topicId}-0.1-damaged`));
  fs.mkdirSync(join(path, repairDirectoryName({ topicId, partition: 0 })));
  await expect(rebuiltPartition()).rejects.toThrow(/broker-1001.* is corrupt.*log repair/);
});

test("an old quarantined copy of a missing log is not an interrupted repair", async () => {
  await appendSegments(1, [5, 5]);
  const path = await appendSegments(1001, [5, 5, 5]);
  fs.rmSync(join(path, `${topicId}-0`), { recursive: true });
  fs.mkdirSync(join(path, `${topicId}-0.1-damaged`));
  expect(await rebuiltPartition()).toMatchObject({ best: 1 });
});

test("warns if the files of the most advanced replica are gone", async () => {
  await appendAndCrash(1, 2);
  const path = await appendAndCrash(1001, 3);
  await withLogs(path, (opened) => opened.flush());
  fs.rmSync(join(path, firstSegment));
  fs.writeFileSync(join(path, firstSegment.replace(".log", ".producers")), "");
  const warn = vi.fn();
  expect(await rebuiltPartition({ ...silent, warn })).toMatchObject({ best: 1 });
  expect(warn).toHaveBeenCalledWith("An unreadable replica had records that the leader lacks", {
    path: join(path, `${topicId}-0`),
    leader: 1,
    logEnd: 3,
  });
});

test("rebuilds the partitions that were added to a topic in the lost metadata", async () => {
  const first = { partition: 0, replicas: [1], best: 1, leaderEpoch: 0 };
  const known = [{ topicId, name: "orders", partitions: [first] }];
  const image = replayAll(
    emptyImage,
    recoveredRecords(emptyImage, { brokerEpoch: 0, topics: known }),
  );
  await appendAndCrash(1, 3);
  await appendAndCrash(1001, 3, 1);
  const locked = await examineDirectories([root]);
  const plan = planRecovery(locked.directories, choices);
  const topics = await rebuildTopics({ ...plan, metadata: { image, dropped: [] } }, silent);
  await locked.release();
  const recovered = replayAll(emptyImage, recoveredRecords(image, { brokerEpoch: 0, topics }));
  expect(recovered.topics.get(topicId)?.name).toBe("orders");
  expect(partitionOf(recovered, { topicId, partition: 0 })?.isr).toEqual([1]);
  expect(partitionOf(recovered, { topicId, partition: 1 })?.isr).toEqual([1001]);
});

const logConfig = logConfigOf(topicConfig(emptyImage, "orders", { staticConfigs: new Map() }));

/** Leaves the files of a broker that was killed after it had acknowledged these records. */
async function appendAndCrash(nodeId: number, recordCount: number, partition = 0): Promise<string> {
  const path = logDirectory(nodeId, partition);
  const running = fs.mkdtempSync(join(root, "running-"));
  fs.copyFileSync(join(path, "meta.properties"), join(running, "meta.properties"));
  const opened = (await openLogsOffline(running, silent)) as LogDirectory;
  const log = (await opened.create({ topicId, partition }, logConfig)) as PartitionLog;
  appendBatch(log, { recordCount, leaderEpoch: 0 });
  await opened.flush();
  fs.cpSync(running, path, { recursive: true });
  await opened.close();
  return path;
}

/** Creates a log that has one segment with one record for each of these leader epochs. */
async function appendSegments(nodeId: number, leaderEpochs: readonly number[]): Promise<string> {
  const path = logDirectory(nodeId, 0);
  fs.rmdirSync(join(path, `${topicId}-0`));
  await withLogs(path, async (opened) => {
    const config = { ...logConfig, segmentBytesMax: 100 };
    const log = (await opened.create({ topicId, partition: 0 }, config)) as PartitionLog;
    for (const leaderEpoch of leaderEpochs) appendBatch(log, { recordCount: 1, leaderEpoch });
  });
  return path;
}

function appendBatch(
  log: PartitionLog,
  { recordCount, leaderEpoch }: { recordCount: number; leaderEpoch: number },
): void {
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  for (let index = 0; index < recordCount; index++) builder.append({ key: null, value: null }, 1);
  const bytes = builder.build({ crc32c: systemCrc32c });
  const baseOffset = log.logEnd;
  stampBatch(bytes, 0, { baseOffset, leaderEpoch });
  log.append({ bytes, baseOffset, nextOffset: baseOffset + recordCount });
}

// A rebuilt topic would otherwise lack the records in these logs.
test.each([1, 1001])("refuses the logs of broker %i if no file names their owner", async (id) => {
  const file = join(logDirectory(id, 0), "meta.properties");
  fs.writeFileSync(file, "version=1\n");
  expect(await refusalOf([root])).toMatch(/contains partition logs, but no valid meta.properties/);
  fs.rmSync(file);
  expect(await refusalOf([root])).toMatch(/contains partition logs, but no valid meta.properties/);
});

test("finds the first broker's logs if metadata.log.dir is the same as log.dirs", async () => {
  logDirectory(1, 0, "cluster");
  logDirectory(1001, 1, "cluster");
  fs.rmdirSync(join(root, "__cluster_metadata-0"));
  fs.cpSync(await metadataDirectory("source", 7), root, { recursive: true });
  const locked = await examineDirectories([root]);
  await locked.release();
  const plan = planRecovery(locked.directories, choices);
  expect(plan.chosen.metadata).toBe(root);
  expect(plan.lostTopics[0]?.logs.map(({ nodeId }) => nodeId)).toEqual([1, 1001]);
});
