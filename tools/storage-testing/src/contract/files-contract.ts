import { assert, joinBytes, Prng, randomBelow } from "@sordini/base";
import {
  FileError,
  type Files,
  pageBytes,
  readWhole,
  replaceFile,
  withFile,
} from "@sordini/storage";

/** One contract test. `run` rejects if the implementation violates the contract. */
export interface ContractTest {
  readonly name: string;
  readonly run: () => Promise<void>;
}

/**
 * Returns the tests that every implementation of the `Files` port must pass, whether real or
 * simulated. `make` must return a fresh implementation and an empty directory.
 */
export function filesContractTests(
  make: () => Promise<{ files: Files; directory: string }>,
): ContractTest[] {
  return Object.entries({ ...contentTests, ...cacheTests, ...directoryTests }).map(
    ([name, test]) => ({
      name,
      run: async () => {
        const { files, directory } = await make();
        await test(files, directory);
      },
    }),
  );
}

type TestsByName = Readonly<Record<string, (files: Files, directory: string) => Promise<void>>>;

const contentTests: TestsByName = {
  "write stores several buffers at a position, and read returns them": async (files, directory) => {
    const path = `${directory}/a`;
    await withFile(files, { path, mode: "create" }, async (file) => {
      await file.write([bytesOf(1, 2), bytesOf(), bytesOf(3)], 0);
      await file.write([bytesOf(9)], 1);
      await file.sync();
      equal(await file.read({ position: 0, length: 3 }), [1, 9, 3]);
      equal(await file.read({ position: 2, length: 100 }), [3]);
      equal(await file.read({ position: 3, length: 1 }), []);
    });
  },

  "a large write is stored completely": async (files, directory) => {
    const path = `${directory}/large`;
    const parts = Array.from({ length: 1500 }, (_, index) => new Uint8Array(700).fill(index));
    await withFile(files, { path, mode: "create" }, async (file) => {
      await file.write(parts, 5);
    });
    const whole = await readWhole(files, path);
    assert(whole.length === 1500 * 700 + 5, `the file has ${whole.length} bytes`);
    for (const [index, part] of parts.entries()) {
      const start = 5 + index * 700;
      equal(whole.subarray(start, start + 700), part);
    }
  },

  "a gap before the position becomes zeros": async (files, directory) => {
    await withFile(files, { path: `${directory}/gap`, mode: "create" }, async (file) => {
      await file.write([bytesOf(7)], 3);
      equal(await file.read({ position: 0, length: 9 }), [0, 0, 0, 7]);
    });
  },

  "truncate shortens a file, or extends it with zeros": async (files, directory) => {
    await withFile(files, { path: `${directory}/truncation`, mode: "create" }, async (file) => {
      await file.write([bytesOf(1, 2, 3, 4)], 0);
      await file.truncate(2);
      await file.truncate(4);
      equal(await file.read({ position: 0, length: 9 }), [1, 2, 0, 0]);
    });
  },

  "a later write does not change bytes that were already read": async (files, directory) => {
    await withFile(files, { path: `${directory}/own`, mode: "create" }, async (file) => {
      await file.write([bytesOf(1, 2)], 0);
      const read = await file.read({ position: 0, length: 2 });
      await file.write([bytesOf(8, 8)], 0);
      equal(read, [1, 2]);
    });
  },
};

const writeKinds = ["write", "writeUncached", "writeDurably"] as const;

const cacheTests: TestsByName = {
  "reads see all kinds of writes, in any order and with any alignment": async (
    files,
    directory,
  ) => {
    const rng = new Prng(1);
    const expected = new Uint8Array(1 << 20);
    let sizeBytes = 0;
    await withFile(files, { path: `${directory}/mixed`, mode: "create" }, async (file) => {
      for (let step = 0; step < 24; step++) {
        const unit = step % 2 === 0 ? pageBytes : 1;
        const upTo = (bytes: number): number =>
          unit * randomBelow(rng, Math.floor(bytes / unit) + 1);
        const position = upTo(Math.min(sizeBytes + 2 * pageBytes, 300_000));
        const bytes = patternOf(upTo(step % 4 < 2 ? 600_000 : 3 * pageBytes), step);
        const split = randomBelow(rng, bytes.length + 1);
        const buffers = [bytes.subarray(0, split), bytesOf(), bytes.subarray(split)];
        await file[writeKinds[step % 3] ?? "write"](buffers, position);
        expected.set(bytes, position);
        if (bytes.length > 0) sizeBytes = Math.max(sizeBytes, position + bytes.length);
        const read = await file.read({ position: 0, length: expected.length });
        equal(read, expected.subarray(0, sizeBytes));
      }
    });
  },

  "concurrent uncached writes keep their own bytes": async (files, directory) => {
    const parts = Array.from({ length: 5 }, (_, index) => patternOf(75 * pageBytes, index));
    const path = `${directory}/concurrent`;
    await withFile(files, { path, mode: "create" }, async (file) => {
      const writes = parts.map(async (part, i) => file.writeUncached([part], i * part.length));
      await Promise.all(writes);
    });
    equal(await readWhole(files, path), joinBytes(parts));
  },

  "every kind of write goes to the open file, although another has taken its path": async (
    files,
    directory,
  ) => {
    const bytes = patternOf(64 * pageBytes, 0);
    for (const name of writeKinds) {
      const path = `${directory}/${name}`;
      await withFile(files, { path, mode: "create" }, async (file) => {
        await replaceFile(files, { directory, name, bytes: bytesOf(1) });
        await file[name]([bytes], 0);
        equal(await file.read({ position: 0, length: bytes.length }), bytes);
      });
      equal(await readWhole(files, path), [1]);
    }
  },

  "every kind of write fails on a file that is open for reading": async (files, directory) => {
    await replaceFile(files, { directory, name: "read-only", bytes: bytesOf(1) });
    await withFile(files, { path: `${directory}/read-only`, mode: "read" }, async (file) => {
      for (const kind of writeKinds) {
        await fails("OTHER", async () => file[kind]([patternOf(64 * pageBytes, 0)], 0));
      }
      equal(await file.read({ position: 0, length: 2 }), [1]);
    });
  },
};

const directoryTests: TestsByName = {
  "create needs a new path, read and write need a file, and replace empties it": async (
    files,
    directory,
  ) => {
    const path = `${directory}/file`;
    await fails("ENOENT", () => files.open(path, "read"));
    await fails("ENOENT", () => files.open(path, "write"));
    await withFile(files, { path, mode: "create" }, async (file) => file.write([bytesOf(1)], 0));
    await withFile(files, { path, mode: "write" }, async (file) => file.write([bytesOf(2)], 1));
    equal(await readWhole(files, path), [1, 2]);
    await fails("OTHER", () => files.open(path, "create"));
    equal(await readWhole(files, path), [1, 2]);
    await withFile(files, { path, mode: "replace" }, async () => undefined);
    equal(await readWhole(files, path), []);
  },

  "list returns files with sizes and directories, and nothing for a missing path": async (
    files,
    directory,
  ) => {
    await files.makeDirectory(`${directory}/deep/er`);
    await files.makeDirectory(`${directory}/deep/er`);
    await withFile(files, { path: `${directory}/deep/file`, mode: "create" }, async (file) => {
      await file.write([bytesOf(1, 2, 3)], 0);
    });
    const entries = [...(await files.list(`${directory}/deep`))];
    const format = entries.map(({ name, isDirectory, sizeBytes }) =>
      isDirectory ? `${name}/` : `${name}:${sizeBytes}`,
    );
    assert(format.toSorted().join(" ") === "er/ file:3", `listed: ${format.join(" ")}`);
    assert((await files.list(`${directory}/none`)).length === 0, "a missing directory has entries");
  },

  "rename replaces the target, and an open file survives rename and removal": async (
    files,
    directory,
  ) => {
    const path = `${directory}/kept`;
    await replaceFile(files, { directory, name: "kept", bytes: bytesOf(1) });
    await replaceFile(files, { directory, name: "kept", bytes: bytesOf(2) });
    const open = await files.open(path, "read");
    await files.rename({ from: path, to: `${directory}/moved` });
    await files.remove(`${directory}/moved`);
    equal(await open.read({ position: 0, length: 1 }), [2]);
    await open.close();
    await fails("ENOENT", () => files.open(path, "read"));
    await fails("ENOENT", () => files.rename({ from: path, to: `${directory}/other` }));
  },

  "remove deletes a directory recursively, and ignores a missing path": async (
    files,
    directory,
  ) => {
    await files.makeDirectory(`${directory}/tree/branch`);
    await withFile(
      files,
      { path: `${directory}/tree/leaf`, mode: "create" },
      async () => undefined,
    );
    await files.remove(`${directory}/tree`);
    await files.remove(`${directory}/tree`);
    await files.syncDirectory(directory);
    assert((await files.list(directory)).length === 0, "the directory is not empty");
    await fails("ENOENT", () => files.syncDirectory(`${directory}/tree`));
  },

  "freeBytes and totalBytes return sizes, and fail for a missing directory": async (
    files,
    directory,
  ) => {
    const free = await files.freeBytes(directory);
    assert(Number.isSafeInteger(free) && free >= 0, `${free} bytes are free`);
    await fails("ENOENT", () => files.freeBytes(`${directory}/none`));
    const total = await files.totalBytes(directory);
    assert(total > 0 && total >= free, `${free} of ${total} bytes are free`);
    const reserved = await files.reservedBytes(directory);
    assert(reserved >= 0 && reserved < total, `${reserved} of ${total} bytes are reserved`);
    await fails("ENOENT", () => files.totalBytes(`${directory}/none`));
  },

  "a directory lock is exclusive until it is released": async (files, directory) => {
    const lock = await files.lock(directory);
    assert("release" in lock, "the first lock is refused");
    const second = await files.lock(directory);
    assert("heldBy" in second && second.heldBy !== "", "the second lock is granted");
    await lock.release();
    const third = await files.lock(directory);
    assert("release" in third, "a released lock is refused");
    await third.release();
    await fails("ENOENT", () => files.lock(`${directory}/none`));
  },
};

function bytesOf(...values: number[]): Uint8Array {
  return Uint8Array.from(values);
}

/** Returns bytes whose period does not divide a page, so that a misplaced page shows. */
function patternOf(length: number, seed: number): Uint8Array {
  const period = Uint8Array.from({ length: 251 }, (_, index) => 1 + ((index + seed) % 251));
  const periods = Array.from({ length: Math.ceil(length / period.length) }, () => period);
  return joinBytes(periods).subarray(0, length);
}

function equal(actual: Uint8Array, expected: ArrayLike<number>): void {
  let isEqual = actual.length === expected.length;
  for (let i = 0; isEqual && i < actual.length; i++) isEqual = actual[i] === expected[i];
  const format = (bytes: ArrayLike<number>) => Array.from(bytes).slice(0, 16).join(",");
  assert(isEqual, `bytes ${format(actual)} instead of ${format(expected)}`);
}

async function fails(code: FileError["code"], action: () => Promise<unknown>): Promise<void> {
  let caught: unknown;
  try {
    await action();
  } catch (error) {
    caught = error;
  }
  assert(caught instanceof FileError, `expected a FileError, got ${String(caught)}`);
  assert(caught.code === code, `${caught.code} instead of ${code}: ${caught.message}`);
}
