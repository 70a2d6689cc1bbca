import { constants } from "node:fs";
import { type FileHandle, open, rename } from "node:fs/promises";
import type { LogSink } from "@sordini/base";
import type { AuditOutput } from "./audit-log.ts";

export interface RotatingFileOptions {
  readonly path: string;
  /** The size at which the file is renamed to `path.1`, and that one to `path.2`, and so on. */
  readonly fileBytesMax: number;
  /** The number of renamed files that are kept. */
  readonly oldFilesMax: number;
  /** The capacity of the queue. Further lines are dropped and counted. */
  readonly queuedBytesMax: number;
  readonly log: LogSink;
}

/**
 * Appends lines to a file on Node's thread pool, so that a slow disk never blocks the event loop.
 * The file is opened for each write, so another program may also rotate or delete it at any time.
 */
export class RotatingFile implements AuditOutput {
  readonly #options: RotatingFileOptions;
  #queue: string[] = [];
  /** Includes the lines that are being written. */
  #queuedBytes = 0;
  #dropped = 0;
  #onDropped: (count: number) => void = () => undefined;
  #writing: Promise<void> | null = null;
  #isFailing = false;

  private constructor(options: RotatingFileOptions) {
    this.#options = options;
  }

  /** Creates the file if it is missing. Throws if it cannot be written. */
  static async open(options: RotatingFileOptions): Promise<RotatingFile> {
    await withFile(options.path, async (file) => {
      if (!(await file.stat()).isFile()) throw new Error("it is not a regular file");
    });
    return new RotatingFile(options);
  }

  onLinesDropped(callback: (count: number) => void): void {
    this.#onDropped = callback;
  }

  write(line: string): void {
    const bytes = Buffer.byteLength(line);
    if (this.#queuedBytes + bytes > this.#options.queuedBytesMax) {
      this.#dropped++;
      return;
    }
    this.#queue.push(line);
    this.#queuedBytes += bytes;
    this.#writing ??= this.#writeQueue();
  }

  async close(): Promise<void> {
    await this.#writing;
  }

  async #writeQueue(): Promise<void> {
    let reported = 0;
    while (this.#queue.length > 0) {
      const lines = this.#queue;
      this.#queue = [];
      const bytes = Buffer.from(lines.join(""));
      const isWritten = await this.#tryAppend(bytes);
      this.#queuedBytes -= bytes.length;
      // If the line that reports dropped lines is lost too, its count is reported again.
      if (!isWritten) this.#dropped += reported === 0 ? lines.length : lines.length - 1 + reported;
      reported = isWritten ? this.#reportDropped() : 0;
    }
    this.#writing = null;
  }

  /** Reports the dropped lines. Returns their number, or 0 if the report could not be queued. */
  #reportDropped(): number {
    const dropped = this.#dropped;
    if (dropped === 0) return 0;
    this.#dropped = 0;
    this.#onDropped(dropped);
    const isQueued = this.#dropped === 0;
    if (!isQueued) this.#dropped = dropped;
    return isQueued ? dropped : 0;
  }

  async #tryAppend(bytes: Uint8Array): Promise<boolean> {
    const { path, fileBytesMax, log } = this.#options;
    let isWritten = false;
    try {
      const size = await withFile(path, (file) => appendWhole(file, bytes));
      isWritten = true;
      if (size >= fileBytesMax) await this.#rotate();
      this.#isFailing = false;
    } catch (error) {
      const reason = (error as Error).message;
      if (!this.#isFailing) log.error("Cannot write the audit log", { path, reason });
      this.#isFailing = true;
    }
    return isWritten;
  }

  async #rotate(): Promise<void> {
    const { path, oldFilesMax } = this.#options;
    for (let age = oldFilesMax; age > 0; age--) {
      const newer = age === 1 ? path : `${path}.${age - 1}`;
      await rename(newer, `${path}.${age}`).catch((error: NodeJS.ErrnoException) => {
        if (error.code !== "ENOENT") throw error;
      });
    }
  }
}

/** Without O_NONBLOCK, opening a named pipe would wait for a reader. */
const appendFlags =
  constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NONBLOCK;

async function withFile<T>(path: string, use: (file: FileHandle) => Promise<T>): Promise<T> {
  const file = await open(path, appendFlags, 0o600);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** Returns the new size. If the disk fills up, no partial line stays behind to corrupt the next. */
async function appendWhole(file: FileHandle, bytes: Uint8Array): Promise<number> {
  const { size } = await file.stat();
  try {
    await file.appendFile(bytes);
  } catch (error) {
    await file.truncate(size);
    throw error;
  }
  return size + bytes.length;
}
