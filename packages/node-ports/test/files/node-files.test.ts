import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs/promises";
import os from "node:os";
import path from "node:path";
import { listProcesses, supports } from "@sordini/platform";
import type { File } from "@sordini/storage";
import { runRandomFileOperations, filesContractTests, MemoryFiles } from "@sordini/storage-testing";
import { assert as check, property, integer, nat } from "fast-check";
import { afterAll, describe, expect, inject, test, vi } from "vitest";
import { NodeFiles } from "../../src/files/node-files.ts";

const root = await fs.mkdtemp(path.join(os.tmpdir(), "sordini-files-"));
let made = 0;

async function emptyDirectory(): Promise<{ files: NodeFiles; directory: string }> {
  made += 1;
  const directory = path.join(root, String(made));
  await fs.mkdir(directory);
  return { files: new NodeFiles(), directory };
}

afterAll(() => fs.rm(root, { recursive: true }));

describe("NodeFiles passes the contract tests of the Files port", () => {
  test.each(filesContractTests(emptyDirectory))("$name", async ({ run }) => {
    await expect(run()).resolves.toBeUndefined();
  });
});

// On virtiofs, `bsize` is the best size of a transfer, and the counts are in units of `frsize`.
test.each([{ bsize: 1 << 20, frsize: 4096 }, { bsize: 4096 }])(
  "a disk's size is the one that df reports (%j)",
  async (units) => {
    vi.spyOn(fs, "statfs").mockResolvedValue({
      ...units,
      blocks: 10,
      bfree: 5,
      bavail: 4,
    } as never);
    const files = new NodeFiles();
    const sizes = [files.totalBytes(root), files.freeBytes(root), files.reservedBytes(root)];
    expect(await Promise.all(sizes)).toEqual([10 * 4096, 4 * 4096, 4096]);
  },
);

test("a file system that reports no size, such as ramfs, is not full", async () => {
  vi.spyOn(fs, "statfs").mockResolvedValue({
    bsize: 4096,
    blocks: 0,
    bfree: 0,
    bavail: 0,
  } as never);
  const files = new NodeFiles();
  expect(await files.freeBytes(root)).toBeGreaterThan(2 ** 40);
  expect(await files.totalBytes(root)).toBe(await files.freeBytes(root));
});

/** Simulates the files of a process that can be killed, which closes its open files. */
class KillableFiles extends NodeFiles {
  readonly #opened = new Set<File>();

  override async open(...args: Parameters<NodeFiles["open"]>): Promise<File> {
    const file = await super.open(...args);
    this.#opened.add(file);
    return {
      write: (buffers, position) => file.write(buffers, position),
      writeUncached: (buffers, position) => file.writeUncached(buffers, position),
      writeDurably: (buffers, position) => file.writeDurably(buffers, position),
      read: (range) => file.read(range),
      sync: () => file.sync(),
      truncate: (sizeBytes) => file.truncate(sizeBytes),
      close: () => {
        this.#opened.delete(file);
        return file.close();
      },
    };
  }

  async kill(): Promise<KillableFiles> {
    for (const file of this.#opened) await file.close();
    this.#opened.clear();
    return this;
  }
}

// MemoryFiles has the error codes of Linux. Other systems differ, as for a rename onto a directory.
test.runIf(process.platform === "linux")(
  "NodeFiles and MemoryFiles give the same results for random operations",
  async () => {
    await check(
      property(nat(), integer({ min: 1, max: 80 }), async (seed, steps) => {
        const { directory } = await emptyDirectory();
        const real = new KillableFiles();
        const kill = () => real.kill();
        const results = await runRandomFileOperations(
          { files: real, directory, kill },
          { seed, steps },
        );
        expect(results).toEqual(await memoryResults({ seed, steps }));
      }),
      { numRuns: 50 * inject("runsFactor") },
    );
  },
);

async function memoryResults(scenario: { seed: number; steps: number }): Promise<string[]> {
  let files = new MemoryFiles();
  await files.makeDirectory("/scenario");
  const kill = async () => (files = files.kill());
  return runRandomFileOperations({ files, directory: "/scenario", kill }, scenario);
}

describe("a lock across processes", () => {
  const holder = `
    import { NodeFiles } from ${JSON.stringify(import.meta.resolve("@sordini/node-ports/files"))};
    const lock = await new NodeFiles().lock(process.argv[1]);
    process.stdout.write("heldBy" in lock ? lock.heldBy : "locked");
    setInterval(() => undefined, 1000);
  `;

  function start(directory: string) {
    const args = ["--input-type=module", "-e", holder, directory];
    return spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  }

  test("is refused while the holder is alive, and is available after it is killed", async () => {
    const { files, directory } = await emptyDirectory();
    const child = start(directory);
    const [firstOutput] = await once(child.stdout, "data");
    expect(String(firstOutput)).toBe("locked");
    const refused = await files.lock(directory);
    expect(refused).toMatchObject({ heldBy: expect.stringContaining(`process ${child.pid}`) });

    child.kill("SIGKILL");
    await once(child, "exit");
    const lock = await files.lock(directory);
    expect(lock).toHaveProperty("release");
    const second = start(directory);
    const [secondOutput] = await once(second.stdout, "data");
    expect(String(secondOutput)).toContain(`process ${process.pid}`);
    second.kill("SIGKILL");
    await once(second, "exit");
    if ("release" in lock) await lock.release();
    expect(await fs.readdir(directory)).toEqual([".lock"]);
  });

  test("a pid file whose process id has been reused does not block the lock", async () => {
    const { files, directory } = await emptyDirectory();
    await fs.writeFile(path.join(directory, `.lock-${process.ppid}-1`), "");
    const lock = await files.lock(directory);
    expect(lock).toHaveProperty("release");
    if ("release" in lock) await lock.release();
  });
});

describe.runIf(supports.symbolicLinks)("links", () => {
  test("the error names a broken link anywhere in the path", async () => {
    const { files, directory } = await emptyDirectory();
    const link = path.join(directory, "link");
    await fs.symlink("/nowhere/at/all", link);
    for (const target of [link, path.join(link, "data"), path.join(link, "a/b")]) {
      await expect(files.makeDirectory(target)).rejects.toMatchObject({
        code: "ENOENT",
        message: `${link}: broken symbolic link to /nowhere/at/all`,
      });
    }
  });

  test("a listing follows links and omits broken ones", async () => {
    const { files, directory } = await emptyDirectory();
    const elsewhere = await emptyDirectory();
    await fs.writeFile(path.join(elsewhere.directory, "file"), "12345");
    await fs.symlink(elsewhere.directory, path.join(directory, "a-directory"));
    await fs.symlink(path.join(elsewhere.directory, "file"), path.join(directory, "b-file"));
    await fs.symlink("/nowhere/at/all", path.join(directory, "c-nothing"));
    await fs.symlink("d-circle", path.join(directory, "d-circle"));
    const entries = await files.list(directory);
    expect(entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))).toEqual([
      { name: "a-directory", isDirectory: true, sizeBytes: 0 },
      { name: "b-file", isDirectory: false, sizeBytes: 5 },
    ]);
    await files.makeDirectory(path.join(directory, "a-directory"));
  });
});

const hasPipes = supports.posixShell && spawnSync("mkfifo", [path.join(root, "pipe")]).status === 0;

describe("special files do not block the process", () => {
  test.skipIf(!hasPipes)("a pipe", async () => {
    const files = new NodeFiles();
    for (const mode of ["read", "write", "replace"] as const) {
      const opened = files.open(path.join(root, "pipe"), mode);
      await expect(opened).rejects.toThrow(/\/pipe: not a regular file or directory/);
    }
  });

  test.skipIf(!hasPipes)("a pipe where the lock should be", () => {
    const target = path.join(root, "locked");
    spawnSync("mkdir", [target]);
    spawnSync("mkfifo", [path.join(target, ".lock")]);
    const module = import.meta.resolve("../../src/files/directory-lock.ts");
    const program = `
      import { lockDirectory } from ${JSON.stringify(module)};
      lockDirectory(${JSON.stringify(target)});
    `;
    const ended = spawnSync(process.execPath, ["--input-type=module", "-e", program], {
      encoding: "utf8",
      timeout: 10_000,
    });
    expect([ended.status, ended.signal]).toEqual([1, null]);
    expect(ended.stderr).toMatch(/\.lock is not a Sordini lock file.*Move it away/);
  });

  test.runIf(listProcesses().length > 0)("a directory under /proc", async () => {
    const made = new NodeFiles().makeDirectory("/proc/nowhere/at/all");
    await expect(made).rejects.toMatchObject({ code: "ENOENT" });
  });
});
