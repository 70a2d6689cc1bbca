import { isFailure, Prng } from "@sordini/base";
import { batchOverheadBytes, batchSizeAt, iterateBatches } from "@sordini/records";
import { expect, test } from "vitest";
import { FileError, type PartitionLog } from "../src/index.ts";
import { MemoryFiles } from "../src/testing.ts";
import { appendMany, createLog, directory, logId, openOn, readAll, TestClock } from "./world.ts";

// A repair that is killed at its first operation on the disk, its second, and so on: whoever does
// what he is told then, and repeats it, has every record that was sound before.

const name = `${logId(0).topicId}-0`;
const damages = ["a bad byte", "a torn segment", "a lost segment"] as const;

/** A log of 20 one-record batches in several segments, of which one was damaged after the end. */
async function damaged(how: (typeof damages)[number]): Promise<MemoryFiles> {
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

/** Each repair is at another time, as names of what is moved aside are. */
const clock = new TestClock();
const openLater = (files: MemoryFiles) => {
  clock.nowMs += 1;
  return openOn(files, { clock });
};

/** Values by offset, of the log's records. */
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

/** Repairs, and does what the command says as often as it says so. */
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

/** Null when the repair was over before its operation `survived` came. */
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

for (const how of damages) {
  test.each(["kill", "power loss"] as const)(`${how}, and a %s anywhere`, async (end) => {
    const disk = await damaged(how);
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

test("a repair that finds no room says so, and leaves none of its own files", async () => {
  for (let writes = 0; writes < 4; writes++) {
    const disk = await damaged("a bad byte");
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
    const folders = (await disk.list(directory)).map((entry) => entry.name);
    expect(folders.filter((each) => each.startsWith(name))).toEqual([name]);
    expect((await recordsOf(await repairUntilDone(disk))).size).toBe(19);
  }
});
