import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { supports } from "@sordini/platform";
import { pageBytes, withFile } from "@sordini/storage";
import { filesContractTests } from "@sordini/storage-testing";
import { afterAll, afterEach, describe, expect, test, vi } from "vitest";
import { NodeFiles } from "../../src/files/node-files.ts";

const { O_DIRECT, O_DSYNC } = fs.constants;
const root = fs.mkdtempSync(path.join(os.tmpdir(), "sordini-direct-"));
const large = Buffer.alloc(256 * pageBytes, "abc");

afterAll(() => fs.rmSync(root, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

async function emptyDirectory() {
  return { files: new NodeFiles(), directory: fs.mkdtempSync(path.join(root, "case-")) };
}

type WriteArguments = [number, Buffer[], number, (...results: unknown[]) => void];

const [ext4, xfs, fuse, nfs] = [0xef53, 0x5846_5342, 0x6573_5546, 0x6969];

interface Faults {
  /** The type of the file system. Default: ext4. */
  type?: number;
  /** The error of opening a file for direct I/O. */
  open?: string | undefined;
  /** The error of a direct write. */
  write?: string;
  /** The most bytes that a direct write stores before it returns. */
  shortBytes?: number;
}

/**
 * Records the writes and syncs of the process, and injects faults into direct I/O. The flag itself
 * is withheld from the system, so that the result does not depend on this machine's file system.
 */
function watchSystem(faults: Faults = {}) {
  const { openSync, closeSync, writev, writeSync, fdatasync } = fs;
  const direct = new Map<number, string>();
  const calls: string[] = [];
  const errorOf = (code: string) => Object.assign(new Error(code), { code });
  vi.spyOn(fs, "statfsSync").mockReturnValue({ type: faults.type ?? ext4 } as never);
  vi.spyOn(fs, "openSync").mockImplementation((name, flags, mode) => {
    if ((Number(flags) & O_DIRECT) === 0) return openSync(name, flags, mode);
    if (faults.open !== undefined) throw errorOf(faults.open);
    const descriptor = openSync(name, Number(flags) & ~O_DIRECT, mode);
    direct.set(descriptor, (Number(flags) & O_DSYNC) === 0 ? "direct" : "durable");
    return descriptor;
  });
  vi.spyOn(fs, "closeSync").mockImplementation((descriptor) => {
    direct.delete(descriptor);
    closeSync(descriptor);
  });
  vi.spyOn(fs, "writev").mockImplementation(((...[fd, parts, at, done]: WriteArguments) => {
    const bytes = Buffer.concat(parts);
    calls.push(`${direct.get(fd) ?? "cached"} ${at}+${bytes.length}`);
    if (!direct.has(fd)) return writev(fd, parts, at, done);
    if (faults.write !== undefined) return setImmediate(done, errorOf(faults.write), 0, parts);
    return writev(fd, [bytes.subarray(0, faults.shortBytes)], at, done);
  }) as never);
  vi.spyOn(fs, "writeSync").mockImplementation(((...args: [number, Buffer, ...number[]]) => {
    calls.push(`cached ${args[4]}+${args[3]}`);
    return writeSync(...(args as [number, Buffer]));
  }) as never);
  vi.spyOn(fs, "fdatasync").mockImplementation((descriptor, done) => {
    calls.push("sync");
    fdatasync(descriptor, done);
  });
  return { calls, direct };
}

async function newFile() {
  const { directory } = await emptyDirectory();
  const observer = { onFsync: vi.fn(), onDirectIoRefused: vi.fn() };
  const name = path.join(directory, "file");
  const file = await new NodeFiles(observer).open(name, "create");
  return { file, name, ...observer };
}

describe.runIf(supports.directIo)("direct I/O", () => {
  describe.each<Faults>([
    { open: "EINVAL" },
    { write: "EINVAL" },
    { open: "EMFILE" },
    { shortBytes: 50 * pageBytes },
  ])("the contract holds with the fault %j", (faults) => {
    const tests = filesContractTests(emptyDirectory).filter(({ name }) => name.includes("write"));
    test.each(tests)("$name", async ({ run }) => {
      watchSystem(faults);
      await expect(run()).resolves.toBeUndefined();
    });
  });

  test("a durable overwrite of whole pages is one system call, and counts as a sync", async () => {
    const { file, onFsync } = await newFile();
    await file.writeDurably([large.subarray(0, 100), large.subarray(100, 8193)], 0);
    onFsync.mockClear();
    const { calls, direct } = watchSystem();
    await file.writeDurably([large.subarray(0, 100), large.subarray(100, pageBytes)], pageBytes);
    await file.close();
    expect(calls).toEqual(["durable 4096+4096"]);
    expect(onFsync).toHaveBeenCalledOnce();
    expect(direct.size).toBe(0);
  });

  // In some versions of Linux, O_DSYNC does not sync the size that a direct write gives a file.
  test("a durable write that extends the file is synced, also after a truncation", async () => {
    const { file, onFsync } = await newFile();
    const { calls, direct } = watchSystem();
    await file.writeDurably([large.subarray(0, 8192)], 0);
    await file.writeDurably([large.subarray(0, 8192)], 4096);
    expect(calls.splice(0)).toEqual(["direct 0+8192", "sync", "direct 4096+8192", "sync"]);
    await file.truncate(4096);
    for (const position of [0, 4096]) await file.writeDurably([large.subarray(0, 4096)], position);
    await file.close();
    expect(calls).toEqual(["durable 0+4096", "direct 4096+4096", "sync"]);
    expect(onFsync).toHaveBeenCalledTimes(4);
    expect(direct.size).toBe(0);
  });

  test("a refused durable write is repeated through the cache, and synced", async () => {
    const { file, name, onDirectIoRefused } = await newFile();
    const { calls } = watchSystem({ write: "EINVAL" });
    for (const position of [0, 4096]) await file.writeDurably([large.subarray(0, 4096)], position);
    expect(calls).toEqual(["direct 0+4096", "cached 0+4096", "sync", "cached 4096+4096", "sync"]);
    expect(onDirectIoRefused.mock.calls).toEqual([[{ path: name, reason: "EINVAL" }]]);
    calls.length = 0;
    for (const position of [0, 4096]) await file.writeDurably([large.subarray(0, 4096)], position);
    await file.close();
    expect(calls).toEqual(["durable 0+4096", "cached 0+4096", "sync", "cached 4096+4096", "sync"]);
  });

  test.each([fuse, nfs])("the file system %i gets only cached writes and syncs", async (type) => {
    const { file, onDirectIoRefused } = await newFile();
    const { calls } = watchSystem({ type });
    for (let i = 0; i < 2; i++) await file.writeDurably([large.subarray(0, 4096)], 0);
    await file.writeUncached([large], 0);
    await file.close();
    const synced = ["cached 0+4096", "sync"];
    expect(calls).toEqual([...synced, ...synced, `cached 0+${large.length}`]);
    expect(onDirectIoRefused).toHaveBeenCalled();
  });

  test("direct I/O resumes after a lack of descriptors", async () => {
    const { file } = await newFile();
    const faults: Faults = { open: "EMFILE" };
    const { calls } = watchSystem(faults);
    await file.writeDurably([large.subarray(0, 4096)], 0);
    faults.open = undefined;
    await file.writeDurably([large.subarray(0, 4096)], 0);
    await file.close();
    expect(calls).toEqual(["cached 0+4096", "sync", "durable 0+4096"]);
  });

  // A second attempt could succeed although the disk has lost the bytes (I26).
  test.each(["EIO", "ENOSPC"])("%s is reported, and the write is not repeated", async (code) => {
    const { file } = await newFile();
    await file.writeDurably([large.subarray(0, 4097)], large.length);
    const { calls, direct } = watchSystem({ write: code });
    await expect(file.writeDurably([large], 0)).rejects.toMatchObject({ name: "FileError", code });
    await expect(file.writeUncached([large], 0)).rejects.toMatchObject({ name: "FileError", code });
    await file.close();
    expect(calls).toEqual([`durable 0+${large.length}`, `direct 0+${large.length}`]);
    expect(direct.size).toBe(0);
  });

  test("a large uncached write caches only its ends, and keeps no second descriptor", async () => {
    const { file } = await newFile();
    const { calls, direct } = watchSystem();
    await file.writeUncached([large.subarray(0, 96)], 4000);
    await file.writeUncached([large], 4100);
    expect(direct.size).toBe(0);
    await file.close();
    const pages = large.length - pageBytes;
    const ends = ["cached 4100+4092", `direct 8192+${pages}`, `cached ${8192 + pages}+4`];
    expect(calls).toEqual(["cached 4000+96", ...ends]);
  });

  test("a file system that has direct I/O accepts the buffers", async ({ skip }) => {
    const { files, directory } = await emptyDirectory();
    const name = path.join(directory, "file");
    skip(![ext4, xfs].includes(fs.statfsSync(directory).type), "it needs ext4 or XFS");
    try {
      fs.closeSync(fs.openSync(name, fs.constants.O_CREAT | fs.constants.O_WRONLY | O_DIRECT));
    } catch {
      skip("the file system of the temporary directory has no direct I/O");
    }
    const fdatasync = vi.spyOn(fs, "fdatasync");
    const unaligned = [large.subarray(1), large.subarray(0, 1)];
    await withFile(files, { path: name, mode: "write" }, async (file) => {
      await file.writeDurably([large], 0);
      await file.writeDurably(unaligned, 0);
    });
    expect(fdatasync).toHaveBeenCalledOnce();
    expect(fs.readFileSync(name).equals(Buffer.concat(unaligned))).toBe(true);
  });
});
