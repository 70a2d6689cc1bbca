import { isFailure, Prng } from "@sordini/base";
import { batchOverheadBytes, batchSizeAt, iterateBatches } from "@sordini/records";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import { appendMany, createLog, directory, logId, openOn, readAll, TestClock } from "./world.ts";

// Kills a repair at each of its file operations in turn. An operator who then follows the error's
// advice and repeats the repair must get every record that was intact before.

const name = `${logId(0).topicId}-0`;
const corruptions = ["a bad byte", "a torn segment", "a lost segment"] as const;

/** Returns a cleanly closed log of 20 batches, with one of its segments corrupted. */
async function corrupted(how: (typeof corruptions)[number]): Promise<MemoryFiles> {
  const files = new MemoryFiles();
  const world = await openOn(files);
  appendMany(await createLog(world, logId(0), { segmentBytesMax: 500 }), 20);
  await world.directory.flush();
  await world.directory.close();
  const path = files.paths().filter((each) => each.endsWith(".log"))[1] as string;
  if (how === "a lost segment") files.unlink(path);
  else {
    const bytes = files.bytesOf(path);
    bytes[80] = (bytes[80] as number) ^ 0x41;
    files.plant(path, how === "a bad byte" ? bytes : bytes.subarray(0, 150));
  }
  return files;
}

/** The clock advances for each repair, because quarantine names contain the time. */
const clock = new TestClock();
const openLater = (files: MemoryFiles) => {
  clock.nowMs += 1;
  return openOn(files, { clock });
};

/** Returns the encoded records of each non-empty batch, by offset. */
async function recordsOf(log: PartitionLog): Promise<Map<number, string>> {
  const records = new Map<number, string>();
  const bytes = await readAll(log);
  for (const { header, position } of iterateBatches(bytes)) {
    if (header.recordCount === 0) continue;
    const end = position + batchSizeAt(bytes, position);
    records.set(header.baseOffset, String(bytes.subarray(position + batchOverheadBytes, end)));
  }
  return records;
}

/** Repeats the repair, following the advice in each error, until it succeeds. */
async function repairUntilDone(files: MemoryFiles): Promise<PartitionLog> {
  for (;;) {
    const { directory: opened } = await openLater(files);
    const result = await opened.repair(logId(0));
    await opened.close();
    if (!isFailure(result)) break;
    const [, from, to] = /rename (\S+) to (\S+)$/.exec(result.message) ?? [];
    if (from === undefined || to === undefined) throw new Error(result.message);
    await files.remove(to);
    await files.rename({ from, to });
  }
  const again = await openOn(files);
  expect(again.directory.corruptLogs()).toEqual([]);
  return again.directory.get(logId(0)) as PartitionLog;
}

/** Crashes a repair after `survived` operations. Returns null if it finished earlier. */
async function killedAt(
  disk: MemoryFiles,
  survived: number,
  end: "kill" | "power loss",
): Promise<MemoryFiles | null> {
  const { directory: opened } = await openLater(disk);
  let left = survived;
  const died = new Promise<MemoryFiles>((resolve) => {
    disk.onOperation = () => {
      if (left-- > 0) return;
      resolve(end === "kill" ? disk.kill() : disk.losePower(new Prng(survived)));
    };
  });
  return Promise.race([opened.repair(logId(0)).then(() => null), died]);
}

for (const how of corruptions) {
  test.each(["kill", "power loss"] as const)(`a repair of ${how} survives a %s`, async (end) => {
    const disk = await corrupted(how);
    const expected = await recordsOf(await repairUntilDone(new MemoryFiles(disk.image())));
    expect(expected.size).toBeGreaterThan(14);
    let operations = 0;
    for (; ; operations++) {
      const after = await killedAt(new MemoryFiles(disk.image()), operations, end);
      if (after === null) break;
      const log = await repairUntilDone(after);
      expect([operations, await recordsOf(log)]).toEqual([operations, expected]);
      expect([log.logStart, log.logEnd]).toEqual([0, 20]);
      const left = (await after.list(directory)).map((entry) => entry.name);
      expect(left.filter((each) => each.endsWith("mended"))).toEqual([]);
    }
    expect(operations).toBeGreaterThan(20);
  });
}

test("a repair on a full disk reports the error and leaves no temporary files", async () => {
  for (let writes = 0; writes < 4; writes++) {
    const disk = await corrupted("a bad byte");
    const { directory: opened } = await openLater(disk);
    let left = writes;
    disk.onOperation = ({ kind, path }) => {
      if (kind !== "write" || left-- > 0) return;
      throw new FileError("ENOSPC", `${path}: no space left on device`);
    };
    const result = await opened.repair(logId(0));
    expect(result).toMatchObject({ error: "KAFKA_STORAGE_ERROR" });
    expect(isFailure(result) && result.message).toMatch(
      /no space left on device; .*free some disk space/,
    );
    disk.onOperation = undefined;
    await opened.close();
    const names = (await disk.list(directory)).map((entry) => entry.name);
    expect(names.filter((each) => each.startsWith(name))).toEqual([name]);
    expect((await recordsOf(await repairUntilDone(disk))).size).toBe(19);
  }
});
