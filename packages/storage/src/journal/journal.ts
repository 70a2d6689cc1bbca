import { assert } from "@sordini/base";
import { type File, type Files, withFile } from "../ports/files.ts";
import {
  encodeGroup,
  groupBytesAtMost,
  type JournalEntry,
  type Salt,
  sectorBytes,
} from "./journal-format.ts";

export interface JournalOptions {
  readonly files: Files;
  /** The log directory itself. */
  readonly directory: string;
  readonly salt: Salt;
  readonly fileCount: number;
  readonly fileBytes: number;
  /** The newest group of this salt that is durable already, outside of the ring; 0: none. */
  readonly lastNumber: number;
}

interface JournalFile {
  readonly file: File;
  /** Up to here a write changes no inode. */
  sizeBytes: number;
  /** The newest group in it; 0 when it holds none that is needed. */
  lastGroup: number;
}

export function journalFileName(index: number): string {
  return `journal-${index}`;
}

/**
 * Makes those of a ring's files that are not there, durably, so that one that is missing later is
 * known to be lost (F16) and not just never made.
 */
export async function createJournalFiles({
  files,
  directory,
  fileCount,
}: Pick<JournalOptions, "files" | "directory" | "fileCount">): Promise<void> {
  const existing = new Set((await files.list(directory)).map(({ name }) => name));
  const missing = journalFileNames(fileCount).filter((name) => !existing.has(name));
  for (const name of missing) {
    await withFile(files, { path: `${directory}/${name}`, mode: "create" }, async () => undefined);
  }
  if (missing.length > 0) await files.syncDirectory(directory);
}

export function journalFileNames(fileCount: number): string[] {
  return Array.from({ length: fileCount }, (_, index) => journalFileName(index));
}

export function isJournalFileName(name: string): boolean {
  return /^journal-\d+$/.test(name);
}

/**
 * A ring of files that are written round and round: overwriting costs no inode update and finds its
 * pages in the cache. One group at a time: the next is written when the last is synced, so a group
 * that is there proves that all before it were durable.
 *
 * Files grow to their size in steps on the first round, by zeros behind a group. To fill each as a
 * whole before it is used made all syncs of the device wait for 64 MiB, and the first one, for
 * which nobody can wait at the start, grew with every group.
 *
 * Invariant: a file is overwritten only after `release` said that a durable checkpoint covers it.
 */
export class Journal {
  readonly #options: JournalOptions;
  readonly #ring: readonly JournalFile[];
  #current = 0;
  #position = 0;
  #lastNumber: number;

  private constructor(options: JournalOptions, ring: readonly JournalFile[]) {
    assert(options.fileCount >= 2, "a ring needs two files: one is written while one is released");
    this.#options = options;
    this.#ring = ring;
    this.#lastNumber = options.lastNumber;
  }

  /** Starts a journal under a new salt in files that are there; what they hold is stale. */
  static async open(options: JournalOptions): Promise<Journal> {
    const { files, directory, fileCount } = options;
    const found = await files.list(directory);
    const ring: JournalFile[] = [];
    try {
      for (const name of journalFileNames(fileCount)) {
        const file = await files.open(`${directory}/${name}`, "write");
        const sizeBytes = found.find((entry) => entry.name === name)?.sizeBytes ?? 0;
        ring.push({ file, sizeBytes, lastGroup: 0 });
      }
    } catch (error) {
      for (const { file } of ring) await file.close(); // who is short of descriptors tries again
      throw error;
    }
    return new Journal(options, ring);
  }

  /** Number of the newest group that is durable; the first one is 1. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  /** The largest run that may be journaled; a larger one has its segment synced. */
  get runBytesMax(): number {
    return Math.floor(this.#options.fileBytes / 2);
  }

  /** False while the group would overwrite groups that the last checkpoint does not cover. */
  hasRoom(entries: readonly JournalEntry[]): boolean {
    return this.#fits(groupBytesAtMost(entries)) || this.#next.lastGroup === 0;
  }

  /** Writes and syncs one group. True when the ring moved on to its next file. */
  async write(entries: readonly JournalEntry[]): Promise<boolean> {
    const movesOn = !this.#fits(groupBytesAtMost(entries));
    if (movesOn) this.#moveOn();
    const number = this.#lastNumber + 1;
    const { buffers, sizeBytes } = encodeGroup({ salt: this.#options.salt, number }, entries);
    const current = this.#ring[this.#current] as JournalFile;
    const { file } = current;
    const writing = file.write([...buffers, ...this.#growth(sizeBytes)], this.#position);
    // To await a write that is done would put the caller's writes to segments before the sync.
    if (writing instanceof Promise) await writing;
    current.lastGroup = number;
    await file.sync();
    this.#lastNumber = number;
    this.#position += Math.ceil(sizeBytes / sectorBytes) * sectorBytes;
    return movesOn;
  }

  /** All groups before `number` are in synced segments and in a durable checkpoint. */
  release(number: number): void {
    for (const [index, entry] of this.#ring.entries()) {
      if (index !== this.#current && entry.lastGroup < number) entry.lastGroup = 0;
    }
  }

  async close(): Promise<void> {
    for (const { file } of this.#ring) await file.close();
  }

  get #next(): JournalFile {
    return this.#ring[(this.#current + 1) % this.#ring.length] as JournalFile;
  }

  #fits(sizeBytes: number): boolean {
    // An empty file takes any group, so that a group larger than a file is possible, if not wanted.
    return this.#position === 0 || this.#position + sizeBytes <= this.#options.fileBytes;
  }

  #moveOn(): void {
    assert(this.#next.lastGroup === 0, "the ring would overwrite groups that are still needed");
    this.#current = (this.#current + 1) % this.#ring.length;
    this.#position = 0;
  }

  /** Zeros to write behind a group of `groupBytes` that makes the file larger. */
  #growth(groupBytes: number): readonly Uint8Array[] {
    const current = this.#ring[this.#current] as JournalFile;
    const end = this.#position + groupBytes;
    if (end <= current.sizeBytes) return [];
    const zeroBytes = Math.max(0, Math.min(this.#options.fileBytes - end, growthBytes));
    current.sizeBytes = end + zeroBytes;
    return [zeros.subarray(0, zeroBytes)];
  }
}

/** Of groups of 10 KiB one in 25 pays for it, with less than a millisecond. */
const growthBytes = 256 << 10;
const zeros = new Uint8Array(growthBytes);
