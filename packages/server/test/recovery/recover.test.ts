import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { utf8Encode } from "@sordini/base";
import { DirectoryRaftFiles, recoveredRecords, writeRecovered } from "@sordini/controller";
import { emptyImage } from "@sordini/metadata";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { NodeFiles } from "../../src/files-node.ts";
import { LevelStoreLocation } from "../../src/level-store.ts";
import { systemCrc32c } from "../../src/ports/crc.ts";
import { systemRng } from "../../src/ports/random.ts";
import { type ExaminedDirectory, examineDirectories } from "../../src/recovery/examined-directory.ts";
import { executeRecovery, planRecovery } from "../../src/recovery/recover-quorum.ts";
import { ServerError } from "../../src/server-error.ts";

// What a recovery refuses, and what it finds of one that came to nothing.

let root = "";
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "sordini-recover-test-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(root, { recursive: true });
});

/** A metadata folder that goes as far as `index`, in the term 3 unless another one is given. */
async function metadataFolder(name: string, index: number, term = 3): Promise<string> {
  const folder = join(root, name);
  fs.mkdirSync(folder);
  await writeRecovered(
    {
      location: new LevelStoreLocation(join(folder, "log")),
      files: new DirectoryRaftFiles(new NodeFiles(), folder),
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
  return folder;
}

const choices = { nodeId: 1, rebuildsTopics: false, names: new Map<string, string>() };

/** What is wrong, when a person can mend it. */
async function refusalOf(paths: readonly string[]): Promise<string> {
  try {
    await (await examineDirectories(paths)).release();
  } catch (error) {
    if (error instanceof ServerError) return error.message;
    throw error;
  }
  return "nothing";
}

test("what the file system refuses is said in a sentence, with what to do", async () => {
  const folder = await metadataFolder("one", 7);
  const file = join(root, "file");
  fs.writeFileSync(file, "");
  expect(await refusalOf([file])).toMatch(/^\S+file: .*expected a directory but found a file/);
  expect(await refusalOf([join(root, "none")])).toMatch(/holds no metadata log: name/);
  vi.stubEnv("TMPDIR", join(root, "nowhere"));
  expect(await refusalOf([folder])).toMatch(/nowhere.*is missing.*check the path/);
  vi.unstubAllEnvs();
  fs.rmSync(join(folder, ".lock"));
  fs.mkdirSync(join(folder, ".lock"));
  expect(await refusalOf([folder])).toMatch(/\.lock is no lock of ours.*move it away/);
});

test("what an undecided one has made is removed by the next", async () => {
  const folder = await metadataFolder("one", 7);
  const other = await metadataFolder("two", 5);
  const leftovers = [folder, other].map((each) => join(each, "recovered-20260101T000000Z"));
  for (const leftover of leftovers) fs.mkdirSync(leftover);
  const locked = await examineDirectories([folder, other]);
  await executeRecovery(planRecovery(locked.folders, choices));
  await locked.release();
  expect(leftovers.filter((each) => fs.existsSync(each))).toEqual([]);
});

// What a majority had in a later term replaced whatever a longer log held in an earlier one.
test("a later term counts for more than a longer log, and in one term the longer log", async () => {
  const paths = [
    await metadataFolder("long", 900, 3),
    await metadataFolder("later", 5, 4),
    await metadataFolder("later-and-shorter", 4, 4),
  ];
  for (const order of [paths, paths.toReversed()]) {
    const locked = await examineDirectories(order);
    await locked.release();
    expect(planRecovery(locked.folders, choices).chosen.metadata).toBe(join(root, "later"));
  }
});

/** As found, but for what its snapshot holds. */
function withSnapshot(folder: ExaminedDirectory, json: string): ExaminedDirectory {
  return { ...folder, salvaged: { ...folder.salvaged, snapshotPayload: utf8Encode(json) } };
}

test("what a newer version wrote is not given up, in no folder", async () => {
  const paths = [await metadataFolder("one", 7), await metadataFolder("two", 5)];
  const locked = await examineDirectories(paths);
  await locked.release();
  const [one, two] = locked.folders as [ExaminedDirectory, ExaminedDirectory];
  const newer = withSnapshot(two, '[{"kind":"quota","v":1}]');
  expect(() => planRecovery([one, newer], choices)).toThrow(
    /^\S+two: .*was written by a newer Sordini.*that version's command/,
  );
  const foreign = withSnapshot(one, "no batch");
  expect(() => planRecovery([foreign, two], choices)).toThrow(
    /^\S+one: its snapshot cannot be read: .*not valid JSON.*leave it out/,
  );
  expect(planRecovery([withSnapshot(two, "no batch"), one], choices).chosen).toBe(one);
});

test("where no metadata are left, the log directory says which cluster it belongs to", async () => {
  const properties = "version=1\ncluster.id=ours\nnode.id=2\ndirectory.id=4zCVxssY5hoELdZ4h0ZW3g\n";
  fs.writeFileSync(join(root, "meta.properties"), properties);
  fs.mkdirSync(join(root, "__cluster_metadata-0"));
  const locked = await examineDirectories([root, await metadataFolder("foreign", 7)]);
  await locked.release();
  const plan = planRecovery(locked.folders.slice(0, 1), choices);
  expect(plan).toMatchObject({ clusterId: "ours", nodeId: 2 });
  expect(() => planRecovery(locked.folders, choices)).toThrow("different clusters: ours, cluster");
});
