import { Prng, randomBelow } from "@sordini/base";
import { type File, FileError, type Files, type OpenMode, readWhole } from "@sordini/storage";

/** An implementation of `Files` under test. */
export interface FilesCandidate {
  readonly files: Files;
  /** An existing, empty directory. */
  readonly directory: string;
  /**
   * Simulates SIGKILL, which drops all open files. Returns the file system for the next process.
   */
  kill(): Promise<Files>;
}

export interface RandomTestOptions {
  readonly seed: number;
  readonly steps: number;
}

/** The names are few so that operations collide, for example on a file that became a directory. */
const names = ["a", "b", "d", "d/a", "d/b", "d/e", "d/e/a"];
const slotCount = 3;
/** Slightly more than three sectors. */
const sizeMax = 1_600;

const kinds = [
  "open",
  "open",
  "open",
  "write",
  "write",
  "write",
  "write",
  "read",
  "read",
  "truncate",
  "sync",
  "close",
  "readWhole",
  "readWhole",
  "list",
  "list",
  "makeDirectory",
  "makeDirectory",
  "rename",
  "rename",
  "remove",
  "syncDirectory",
  "kill",
] as const;

/**
 * Runs a seeded sequence of operations and returns each result or error. Equivalent implementations
 * return the same list. No operation depends on an earlier result, so two lists stay comparable
 * after a difference, and fewer steps produce a prefix of the same sequence.
 */
export async function runRandomFileOperations(
  candidate: FilesCandidate,
  { seed, steps }: RandomTestOptions,
): Promise<string[]> {
  const history = new FilesHistory(candidate, seed);
  const results: string[] = [];
  for (let step = 0; step < steps; step++) results.push(await history.step(step));
  await history.end();
  return results;
}

class FilesHistory {
  readonly #candidate: FilesCandidate;
  readonly #rng: Prng;
  readonly #slots: (File | null)[] = Array.from({ length: slotCount }, () => null);
  #files: Files;

  constructor(candidate: FilesCandidate, seed: number) {
    this.#candidate = candidate;
    this.#files = candidate.files;
    this.#rng = new Prng(seed);
  }

  async step(number: number): Promise<string> {
    const kind = this.#pick(kinds);
    const slot = this.#below(slotCount);
    const targets = { slot, from: this.#pick(names), to: this.#pick(names) };
    const position = this.#below(sizeMax);
    const length = this.#below(sizeMax);
    const mode = this.#pick(["read", "write", "write", "create", "replace", "replace"] as const);
    const buffers = this.#buffers(number);
    const file = this.#slots[slot] ?? null;
    const from = this.#path(targets.from);
    const operation = (): Promise<string | void> => {
      switch (kind) {
        case "open":
          return this.#open(slot, { path: from, mode });
        case "write":
          return withOpen(file, async (opened) => opened.write(buffers, position));
        case "read":
          return withOpen(file, async (opened) =>
            formatBytes(await opened.read({ position, length })),
          );
        case "truncate":
          return withOpen(file, (opened) => opened.truncate(position));
        case "sync":
          return withOpen(file, (opened) => opened.sync());
        case "close":
          return this.#close(slot);
        case "readWhole":
          return readWhole(this.#files, from).then(formatBytes);
        case "list":
          return this.#list(from);
        case "makeDirectory":
          return this.#files.makeDirectory(from);
        case "rename":
          return this.#files.rename({ from, to: this.#path(targets.to) });
        case "remove":
          return this.#files.remove(from);
        case "syncDirectory":
          return this.#files.syncDirectory(from);
        case "kill":
          return this.#kill();
      }
    };
    const words = { mode, position, length, bytes: buffers.map((buffer) => buffer.length) };
    return `${kind} ${JSON.stringify({ ...targets, ...words })}: ${await resultOf(operation)}`;
  }

  async end(): Promise<void> {
    for (let slot = 0; slot < slotCount; slot++) await this.#close(slot);
  }

  async #open(slot: number, { path, mode }: { path: string; mode: OpenMode }): Promise<void> {
    await this.#close(slot);
    const file = await this.#files.open(path, mode);
    this.#slots[slot] = file;
    if (mode !== "read") return;
    try {
      await file.read({ position: 0, length: 1 }); // A directory may fail only at the first read.
    } catch (error) {
      await this.#close(slot);
      throw error;
    }
  }

  async #close(slot: number): Promise<void> {
    await this.#slots[slot]?.close();
    this.#slots[slot] = null;
  }

  async #list(path: string): Promise<string> {
    const entries = await this.#files.list(path);
    const words = entries.map(({ name, isDirectory, sizeBytes }) =>
      isDirectory ? `${name}/` : `${name}:${sizeBytes}`,
    );
    return words.toSorted().join(" ");
  }

  async #kill(): Promise<void> {
    this.#files = await this.#candidate.kill();
    this.#slots.fill(null);
  }

  #path(name: string): string {
    return `${this.#candidate.directory}/${name}`;
  }

  #buffers(step: number): Uint8Array[] {
    const count = 1 + this.#below(3);
    return Array.from({ length: count }, (_, i) =>
      new Uint8Array(this.#pick([0, 1, 100, 511, 512, 700])).fill(1 + ((4 * step + i) % 255)),
    );
  }

  #below(bound: number): number {
    return randomBelow(this.#rng, bound);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)] as T;
  }
}

async function withOpen(
  file: File | null,
  action: (file: File) => Promise<string | void>,
): Promise<string | void> {
  return file === null ? "not open" : action(file);
}

async function resultOf(operation: () => Promise<string | void>): Promise<string> {
  try {
    return (await operation()) ?? "done";
  } catch (error) {
    if (error instanceof FileError) return error.code;
    throw error;
  }
}

/** Formats bytes with run-length encoding, as in "100*7 28*0". */
function formatBytes(bytes: Uint8Array): string {
  const runs: string[] = [];
  for (let start = 0; start < bytes.length;) {
    const end = bytes.findIndex((byte, at) => at > start && byte !== bytes[start]);
    const next = end < 0 ? bytes.length : end;
    runs.push(`${next - start}*${bytes[start]}`);
    start = next;
  }
  return runs.join(" ") || "nothing";
}
