import {
  cp,
  mkdir,
  mkdtemp,
  open,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  truncate,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32c, isFailure, Prng, randomBelow } from "@sordini/base";
import { type OpenedRaftStore, openRaftStore, type RaftFiles } from "@sordini/controller";
import type { Entry, Persist } from "@sordini/raft";
import type { KeyValueStore, KeyValueStoreLocation } from "@sordini/storage";
import {
  type KeyValueCandidate,
  runRandomKeyValueOperations,
  keyValueStoreContractTests,
} from "@sordini/storage-testing";
import { assert as check, property, integer, nat } from "fast-check";
import { Level } from "level";
import { afterEach, beforeEach, describe, expect, inject, test, vi } from "vitest";
import {
  StoreDirectory,
  type StoreDirectoryOptions,
} from "../../src/raft-store/store-directory.ts";

let root: string;
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), "sordini-level-"));
});
afterEach(() => rm(root, { recursive: true }));

const formats: [string, StoreDirectoryOptions][] = [
  ["LevelDB", {}],
  ["the portable store", { load: async () => ({ problem: "no addons" }) }],
];

describe.each(formats)("%s passes the contract tests", (_, options) => {
  for (const { name, run } of keyValueStoreContractTests) {
    test(name, () => run(new StoreDirectory(join(root, "raft"), options)));
  }

  test("behaves like a sorted map under random operations and kills", async () => {
    let histories = 0;
    await check(
      property(nat(), integer({ min: 1, max: 80 }), async (seed, steps) => {
        histories += 1;
        const candidate = new DirectoryCandidate(join(root, `history-${histories}`), options);
        await runRandomKeyValueOperations(candidate, { seed, steps });
      }),
      { numRuns: 12 },
    );
  }, 300_000); // Each round syncs many times.
});

test("a store that disappears while opening is not reported as corrupt or recreated", async () => {
  const volume = join(root, "volume");
  const location = new StoreDirectory(join(volume, "raft"));
  await (await location.open({ createIfMissing: true }))?.close();
  const opening = vi.spyOn(Level.prototype, "open");
  opening.mockImplementation(async function (this: Level) {
    opening.mockRestore();
    await rename(volume, join(root, "elsewhere"));
    await this.open();
  });
  await expect(location.open({ createIfMissing: false })).rejects.toMatchObject({ code: "ENOENT" });
  expect(await readdir(root)).toEqual(["elsewhere"]);
});

/**
 * Simulates a kill by copying the store's files, which contain everything that it has passed
 * to the operating system. The original store is then closed because this process continues.
 */
class DirectoryCandidate implements KeyValueCandidate {
  readonly #path: string;
  readonly #options: StoreDirectoryOptions;
  #kills = 0;
  #store: KeyValueStore | null = null;

  constructor(path: string, options: StoreDirectoryOptions) {
    this.#options = options;
    this.#path = path;
  }

  get location(): KeyValueStoreLocation {
    const location = new StoreDirectory(`${this.#path}-${this.#kills}`, this.#options);
    return {
      open: async (options) => (this.#store = await location.open(options)),
      quarantine: () => location.quarantine(),
    };
  }

  async kill(): Promise<KeyValueStoreLocation> {
    const killed = this.#store;
    const from = `${this.#path}-${this.#kills}`;
    this.#kills += 1;
    await copyConsistently(from, `${this.#path}-${this.#kills}`);
    await killed?.close();
    return this.location;
  }
}

/** Copies a store, and retries if LevelDB's background thread added or removed files meanwhile. */
async function copyConsistently(from: string, to: string): Promise<void> {
  for (;;) {
    const names = await readdir(from);
    try {
      await cp(from, to, { recursive: true, filter: (path) => !path.endsWith(".lock") });
      if (String(await readdir(from)) === String(names)) return;
    } catch (error) {
      if (!(error instanceof Error && "code" in error && error.code === "ENOENT")) throw error;
    }
    await rm(to, { recursive: true, force: true });
  }
}

// These tests corrupt the files of a Raft store on a real disk. The store must either recover
// without loss, or give up its vote and report a reason. It must never silently lose entries (I13).
describe.each(formats)("a corrupt Raft store on %s", (_format, options) => {
  const entryCount = 8;

  test("the loss of any one file is repaired or detected", async () => {
    const original = await prepare();
    for (const name of await filesOf(original)) {
      const copy = await copyOf(original);
      await rm(join(copy, name));
      await check(copy, `without ${name}`);
    }
  });

  test("the node keeps its entries but cannot vote if both state files are lost", async () => {
    const directory = await prepare();
    await rm(join(directory, "raft-state-0"));
    await rm(join(directory, "raft-state-1"));
    const opened = await openStore(directory);
    expect(opened).toMatchObject({ canVote: false });
    expect(opened.entries).toHaveLength(entryCount);
    await opened.store.close();
  });

  test("a truncated write-ahead log is repaired or detected", async () => {
    const original = await prepare();
    const log = (await filesOf(original)).find((name) => /\.(log|store)$/.test(name)) as string;
    const { size } = await stat(join(original, log));
    const positions = Array.from({ length: size }, (_, i) => i);
    const lastWrite = size - 320;
    const selected = positions.filter((at) => at >= lastWrite || at % 97 === 0);
    const step = inject("tier") === "nightly" ? 1 : 8;
    for (const position of selected.filter((_, index) => index % step === 0)) {
      const copy = await copyOf(original);
      await truncate(join(copy, log), position);
      await check(copy, `${log} truncated at ${position} of ${size}`);
      await rm(copy, { recursive: true });
    }
  }, 300_000); // Each round syncs many times.

  test("a flipped bit is repaired or detected", async () => {
    const original = await prepare();
    const rng = new Prng(4);
    const names = await filesOf(original);
    let refused = 0;
    for (let round = 0; round < (inject("tier") === "nightly" ? 80 : 30); round++) {
      const copy = await copyOf(original);
      const name = names[round % names.length] as string;
      const path = join(copy, name);
      const bytes = await readFile(path);
      if (bytes.length === 0) continue;
      const at = randomBelow(rng, bytes.length);
      bytes[at] = (bytes[at] as number) ^ (1 << randomBelow(rng, 8));
      await writeFile(path, bytes);
      if (!(await check(copy, `a bit of ${name} at ${at}`))) refused += 1;
      await rm(copy, { recursive: true });
    }
    // This proves that some of the faults destroyed entries.
    expect(refused).toBeGreaterThan(0);
  }, 300_000); // Each round syncs many times.

  /** Creates and closes a store with some entries. */
  async function prepare(): Promise<string> {
    const directory = join(root, "original");
    await mkdir(directory);
    const { store } = await openStore(directory);
    await store.persist([unit({ hardState: { term: 1, vote: null } })]);
    for (let index = 1; index <= entryCount; index++) {
      await store.persist([unit({ entries: [entry(index)] })]);
    }
    await store.close();
    return directory;
  }

  /** Opens the store, repairs it as a leader would, and reopens it. Returns whether it can vote. */
  async function check(directory: string, what: string): Promise<boolean> {
    const opened = await openStore(directory);
    const { canVote, entries, reason, store } = opened;
    if (canVote && entries.length !== entryCount) throw new Error(`${what}: silently shorter`);
    if (!canVote && reason === null) throw new Error(`${what}: no reason`);
    const isPrefix = entries.every(
      (found, i) => String(found.term) === "1" && found.index === i + 1,
    );
    if (!isPrefix) throw new Error(`${what}: a log that was never written`);
    for (let index = entries.length + 1; index <= entryCount + 1; index++) {
      await store.persist([unit({ entries: [entry(index)] })]);
    }
    await store.close();
    const again = await openStore(directory);
    await again.store.close();
    if (again.entries.length !== entryCount + 1) throw new Error(`${what}: the repair is lost`);
    if (again.canVote !== canVote) throw new Error(`${what}: the vote came back by itself`);
    return canVote;
  }

  async function openStore(directory: string): Promise<OpenedRaftStore> {
    const opened = await openRaftStore({
      location: new StoreDirectory(join(directory, "log"), options),
      files: new NodeRaftFiles(directory),
      crc32c,
      rng: new Prng(1),
      clusterId: "AAAAAAAAAAAAAAAAAAAAAA",
    });
    if (isFailure(opened)) throw new Error(opened.message);
    return opened;
  }

  let copies = 0;
  async function copyOf(original: string): Promise<string> {
    copies += 1;
    const copy = join(root, `copy-${copies}`);
    await cp(original, copy, { recursive: true });
    return copy;
  }
});

/** Returns the relative path of every file under the directory. */
async function filesOf(directory: string): Promise<string[]> {
  const found = await readdir(directory, { recursive: true, withFileTypes: true });
  return found
    .filter((each) => each.isFile())
    .map((each) => join(each.parentPath, each.name).slice(directory.length + 1))
    .sort();
}

function unit(parts: Partial<Persist>): Persist {
  const nothing = { sequence: 1, hardState: null, restartAfter: null, truncateFrom: null };
  return { ...nothing, entries: [], ...parts };
}

function entry(index: number): Entry {
  return { index, term: 1, body: { kind: "records", payload: Uint8Array.of(index) } };
}

class NodeRaftFiles implements RaftFiles {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async list(): Promise<readonly string[]> {
    return readdir(this.#directory);
  }

  async read(name: string): Promise<Uint8Array | null> {
    return readFile(join(this.#directory, name)).catch(() => null);
  }

  async write(name: string, bytes: Uint8Array): Promise<void> {
    const file = await open(join(this.#directory, name), "w");
    await file.writeFile(bytes);
    await file.close();
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.#directory, name));
  }

  async quarantine(name: string): Promise<string> {
    await rename(join(this.#directory, name), join(this.#directory, `${name}.damaged`));
    return `${name}.damaged`;
  }

  async close(): Promise<void> {
    // Nothing is held open.
  }
}

test.each([0, 20])("a LevelDB table that has shrunk to %i bytes is corruption", async (size) => {
  const directory = join(root, "raft");
  const location = new StoreDirectory(directory, {});
  const reopen = async () => (await location.open({ createIfMissing: true })) as KeyValueStore;
  const key = Uint8Array.of(1);
  const written = await reopen();
  await written.batch([{ kind: "put", key, value: key }]);
  await written.close();
  await (await reopen()).close(); // Opening converts LevelDB's log to a table.
  const table = (await readdir(directory)).find((name) => name.endsWith(".ldb"));
  await truncate(join(directory, table ?? ""), size);
  const store = await reopen();
  await expect(store.get(key)).rejects.toMatchObject({ code: "CORRUPTED" });
  await store.close();
});
