import { defaultLimits } from "../limits.ts";
import { FileError, type Files, isExhaustion, type OpenMode, withFile } from "../ports/files.ts";

const fileName = "reserve";
/** The size of each write: small in memory, but large enough to be written off the event loop. */
const fillBytesMax = 256 << 10;

/** The result of a check for free space. */
export interface FreeSpace {
  readonly isEnough: boolean;
  /** The free bytes that the file system reports, or null if it reports an error. */
  readonly freeBytes: number | null;
}

/**
 * Deletes the reserve of a log directory if less than its size is free, because a start has to
 * write. The directory need not exist. Rejects with FileError.
 */
export async function releaseReserveIfFull(
  { files, directory }: { readonly files: Files; readonly directory: string },
  { reserveBytes } = defaultLimits,
): Promise<void> {
  if (!(await files.list(directory)).some(({ name }) => name === fileName)) return;
  if ((await files.freeBytes(directory)) >= reserveBytes) return;
  await files.remove(`${directory}/${fileName}`);
}

/**
 * A file of zeros that is deleted when the disk fills up. The space that this frees lets a metadata
 * log on the same file system write the records that resolve the situation, such as a leader change
 * or a topic deletion.
 */
export class Reserve {
  readonly #files: Files;
  readonly #directory: string;
  readonly #sizeBytes: number;
  readonly #reopenFreeBytesMin: number;
  /** Serializes the operations on the file. */
  #work: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(options: {
    readonly files: Files;
    readonly directory: string;
    readonly sizeBytes: number;
    /** The free space, in addition to the reserve, that is required to reopen the directory. */
    readonly reopenFreeBytesMin: number;
  }) {
    this.#files = options.files;
    this.#directory = options.directory;
    this.#sizeBytes = options.sizeBytes;
    this.#reopenFreeBytesMin = options.reopenFreeBytesMin;
  }

  /** The free space that a full directory needs in order to resume. */
  get wantedBytes(): number {
    return this.#reopenFreeBytesMin + this.#sizeBytes;
  }

  /**
   * Creates the file, or extends it to its full size. Rejects with FileError, and with ENOSPC if
   * that would leave less than its size free.
   */
  async allocate({ isSynced = false } = {}): Promise<void> {
    const path = `${this.#directory}/${fileName}`;
    const entries = await this.#files.list(this.#directory);
    const sizeBytes = entries.find(({ name }) => name === fileName)?.sizeBytes;
    if (this.#sizeBytes === 0 || (sizeBytes ?? 0) >= this.#sizeBytes) return;
    const freeBytes = await this.#files.freeBytes(this.#directory);
    if (freeBytes < Math.min(2 * this.#sizeBytes, this.wantedBytes)) {
      throw new FileError("ENOSPC", `${this.#directory} has only ${freeBytes} free bytes`);
    }
    const mode: OpenMode = sizeBytes === undefined ? "create" : "write";
    await withFile(this.#files, { path, mode }, async (file) => {
      const zeros = new Uint8Array(fillBytesMax);
      for (let at = sizeBytes ?? 0; at < this.#sizeBytes; at += fillBytesMax) {
        await file.write([zeros.subarray(0, this.#sizeBytes - at)], at);
      }
      if (isSynced) await file.sync();
    });
  }

  /** Deletes the file to free its space, and ignores file system errors. */
  async release(): Promise<void> {
    await this.#enqueue(() => this.#release());
  }

  /**
   * Checks whether the disk can be written again. It first reads the free byte count, which
   * consumes no space. That count ignores quotas, so it then reallocates the reserve to prove that
   * writes succeed. Returns undefined after `close`.
   */
  checkFreeSpace(): Promise<FreeSpace | undefined> {
    return this.#enqueue(() => this.#checkFreeSpace());
  }

  /** Refuses further operations, and resolves when the running ones have ended. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#work;
  }

  /** Runs `work` after the earlier operations. Returns undefined after `close`. */
  async #enqueue<T>(work: () => Promise<T>): Promise<T | undefined> {
    if (this.#isClosed) return undefined;
    const done = this.#work.then(work);
    this.#work = done.catch(() => undefined); // The caller receives the error from `done`.
    return done;
  }

  async #release(): Promise<void> {
    try {
      await this.#files.remove(`${this.#directory}/${fileName}`);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
    }
  }

  async #checkFreeSpace(): Promise<FreeSpace> {
    let freeBytes: number | null = null;
    try {
      freeBytes = await this.#files.freeBytes(this.#directory);
      if (freeBytes < this.wantedBytes) return { isEnough: false, freeBytes };
      await this.allocate({ isSynced: true });
      return { isEnough: true, freeBytes };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (isExhaustion(error)) await this.#release();
      return { isEnough: false, freeBytes };
    }
  }
}
