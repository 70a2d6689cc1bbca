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
  /** The data directory, which contains the journal files. */
  readonly directory: string;
  readonly salt: Salt;
  readonly fileCount: number;
  readonly fileBytes: number;
  /**
   * The last group with this salt that is already durable outside the ring, or 0 if there is none.
   */
  readonly lastNumber: number;
}

interface JournalFile {
  readonly file: File;
  /** The allocated size. A write within it does not change the inode. */
  sizeBytes: number;
  /** The last group in the file, or 0 if recovery needs none of its groups. */
  lastGroup: number;
}

export function journalFileName(index: number): string {
  return `journal-${index}`;
}

/**
 * Durably creates the missing files of the ring, so that a file that is missing later is known to
 * have been lost (F16).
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
 * A ring of files that are overwritten in rotation, because overwriting needs no inode update and
 * the pages are already cached. A group is written only after the previous one is synced, so its
 * presence proves that all earlier groups were durable.
 *
 * During the first rotation the files grow in steps, by writing zeros after a group. Preallocating
 * a whole file would make every sync on the device wait for 64 MiB, and would also delay startup.
 *
 * A file is overwritten only after `release` has reported that a durable checkpoint covers it.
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

  /** Starts a journal with a new salt in the existing files, whose contents become stale. */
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
      for (const { file } of ring) await file.close(); // The caller may retry, so none may leak.
      throw error;
    }
    return new Journal(options, ring);
  }

  /** The number of the last durable group. Numbers start at 1. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  /** True if a whole file has been filled since the end of one that no checkpoint covers yet. */
  get isFillingUp(): boolean {
    return this.#ring.at(this.#current - 2)?.lastGroup !== 0;
  }

  /** Returns false if the group would overwrite groups that no checkpoint covers yet. */
  hasCapacityFor(entries: readonly JournalEntry[]): boolean {
    return this.#fits(groupBytesAtMost(entries)) || this.#next.lastGroup === 0;
  }

  /** Writes and syncs one group. Returns true if the ring advanced to its next file. */
  async write(entries: readonly JournalEntry[]): Promise<boolean> {
    const advances = !this.#fits(groupBytesAtMost(entries));
    if (advances) this.#advance();
    const number = this.#lastNumber + 1;
    const { buffers, sizeBytes } = encodeGroup({ salt: this.#options.salt, number }, entries);
    const current = this.#ring[this.#current] as JournalFile;
    const { file } = current;
    if (this.#position + sizeBytes > current.sizeBytes) buffers.push(this.#grow(sizeBytes));
    const writing = file.write(buffers, this.#position);
    // Awaiting a synchronous write would let the caller's segment writes delay the start of the
    // sync.
    if (writing instanceof Promise) await writing;
    current.lastGroup = number;
    await file.sync();
    this.#lastNumber = number;
    this.#position += Math.ceil(sizeBytes / sectorBytes) * sectorBytes;
    return advances;
  }

  /** Allows the groups before `number` to be overwritten, once a durable checkpoint covers them. */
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
    // An empty file accepts any group, so that even a group larger than a file can be written.
    return this.#position === 0 || this.#position + sizeBytes <= this.#options.fileBytes;
  }

  #advance(): void {
    assert(this.#next.lastGroup === 0, "the ring would overwrite groups that are still needed");
    this.#current = (this.#current + 1) % this.#ring.length;
    this.#position = 0;
  }

  /** Returns the zeros to append to a group that extends the file. */
  #grow(groupBytes: number): Uint8Array {
    const current = this.#ring[this.#current] as JournalFile;
    const end = this.#position + groupBytes;
    const zeroBytes = Math.max(0, Math.min(this.#options.fileBytes - end, growthBytes));
    current.sizeBytes = end + zeroBytes;
    return zeros.subarray(0, zeroBytes);
  }
}

/** With 10 KiB groups, one group in 25 extends the file, which takes less than a millisecond. */
const growthBytes = 256 << 10;
const zeros = new Uint8Array(growthBytes);
