import fs from "node:fs";
import { promisify } from "node:util";
import { totalBytesOf } from "@sordini/base";
import { type File, pageBytes } from "@sordini/storage";
import { DirectWriter } from "./direct-io.ts";
import { fileErrorOf, withFileErrors } from "./file-errors.ts";
import { withBulkThread } from "./thread-pool.ts";
import { sliceOf, writeFully } from "./write-fully.ts";

const ftruncate = promisify(fs.ftruncate);
const read = promisify(fs.read);

/**
 * Writes up to this size are synchronous. With a warm page cache they take about 16 us, while a
 * round trip to the thread pool takes 20 us.
 */
const syncWriteBytesMax = 64 * 1024;

/** A smaller write gains less from avoiding the page cache than its extra system calls cost. */
const uncachedBytesMin = 128 * 1024;

/** All files share this buffer, which is safe because only synchronous writes use it. */
const scratch = Buffer.allocUnsafeSlow(syncWriteBytesMax);

export interface FileObserver {
  /** The duration includes the wait for a thread of Node's pool. */
  onFsync(durationMs: number): void;
  /** Reports that this file is written through the page cache from now on. */
  onDirectIoRefused(refusal: { readonly path: string; readonly reason: string }): void;
}

export interface NodeFileOptions {
  readonly path: string;
  readonly descriptor: number;
  readonly isWritable: boolean;
  readonly observer: FileObserver | undefined;
}

/** Implements the `File` port with a file descriptor. */
export class NodeFile implements File {
  readonly #path: string;
  readonly #descriptor: number;
  readonly #observer: FileObserver | undefined;
  /** A file that is open for reading has neither, because they would reopen it for writing. */
  readonly #uncached: DirectWriter | undefined;
  readonly #durable: DirectWriter | undefined;
  /** The file is known to have at least this size after a power loss. */
  #durableSizeBytes = 0;

  constructor({ path, descriptor, isWritable, observer }: NodeFileOptions) {
    this.#observer = observer;
    this.#path = path;
    this.#descriptor = descriptor;
    if (!isWritable) return;
    const onRefused = (error: Error) =>
      observer?.onDirectIoRefused({ path, reason: error.message });
    this.#uncached = new DirectWriter(descriptor, { isDurable: false, onRefused });
    this.#durable = new DirectWriter(descriptor, { isDurable: true, onRefused });
  }

  write(buffers: readonly Uint8Array[], position: number): void | Promise<void> {
    const sizeBytes = totalBytesOf(buffers);
    if (sizeBytes > syncWriteBytesMax) {
      return withFileErrors(this.#path, () => writeFully(this.#descriptor, buffers, position));
    }
    // Node spends more time on each buffer of a vectored write than copying a small one takes.
    const bytes = buffers.length === 1 ? (buffers[0] as Uint8Array) : joinedInScratch(buffers);
    try {
      for (let done = 0; done < sizeBytes;) {
        done += fs.writeSync(this.#descriptor, bytes, done, sizeBytes - done, position + done);
      }
    } catch (error) {
      throw fileErrorOf(this.#path, error);
    }
  }

  writeUncached(buffers: readonly Uint8Array[], position: number): void | Promise<void> {
    const direct = this.#uncached;
    if (direct?.isRefused !== false || totalBytesOf(buffers) < uncachedBytesMin) {
      return this.write(buffers, position);
    }
    return withFileErrors(this.#path, () => this.#writeAroundCache(direct, buffers, position));
  }

  /**
   * Only the partial pages at both ends go through the cache. The parts are written in order, so
   * that the file never has a gap whose zeros a concurrent read could bring into the cache.
   */
  async #writeAroundCache(
    direct: DirectWriter,
    buffers: readonly Uint8Array[],
    position: number,
  ): Promise<void> {
    const sizeBytes = totalBytesOf(buffers);
    const start = (pageBytes - (position % pageBytes)) % pageBytes;
    const end = sizeBytes - ((position + sizeBytes) % pageBytes);
    await this.write(sliceOf(buffers, { start: 0, end: start }), position);
    try {
      const isWritten = await direct.write(sliceOf(buffers, { start, end }), position + start);
      const rest = { start: isWritten ? end : start, end: sizeBytes };
      await this.write(sliceOf(buffers, rest), position + rest.start);
    } finally {
      direct.release(); // Thousands of segments may be open, and each has only one descriptor.
    }
  }

  /**
   * Only an overwrite relies on `O_DSYNC`. From Linux 5.5 until its commit 91562895f803 (6.7), ext4
   * completes such a direct write before the file's new size is durable, so a power loss could
   * remove the bytes. A write that may extend the file is therefore followed by a sync.
   */
  async writeDurably(buffers: readonly Uint8Array[], position: number): Promise<void> {
    const end = position + totalBytesOf(buffers);
    const isOverwrite = end <= this.#durableSizeBytes;
    const direct = isOverwrite ? this.#durable : this.#uncached;
    const isAligned = position % pageBytes === 0 && end % pageBytes === 0;
    let isWritten = false;
    if (isAligned && direct?.isRefused === false) {
      const startMs = performance.now();
      try {
        isWritten = await direct.write(buffers, position);
      } catch (error) {
        throw fileErrorOf(this.#path, error);
      }
      if (isWritten && isOverwrite) return this.#observer?.onFsync(performance.now() - startMs);
    }
    const writing = isWritten ? undefined : this.write(buffers, position);
    // Awaiting a synchronous write would let the caller's other work delay the start of the sync.
    if (writing instanceof Promise) await writing;
    await this.sync();
    if (end > position) this.#durableSizeBytes = Math.max(this.#durableSizeBytes, end);
  }

  read(range: { position: number; length: number }): Promise<Uint8Array> {
    return withBulkThread(() => this.#read(range));
  }

  async #read({ position, length }: { position: number; length: number }): Promise<Uint8Array> {
    const buffer = Buffer.allocUnsafeSlow(length);
    let filled = 0;
    while (filled < length) {
      const { bytesRead } = await withFileErrors(this.#path, () =>
        read(this.#descriptor, buffer, filled, length - filled, position + filled),
      );
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return new Uint8Array(buffer.buffer, buffer.byteOffset, filled);
  }

  sync(): Promise<void> {
    const startMs = this.#observer === undefined ? 0 : performance.now();
    return new Promise((resolve, reject) => {
      fs.fdatasync(this.#descriptor, (error) => {
        if (error !== null) return reject(fileErrorOf(this.#path, error));
        this.#observer?.onFsync(performance.now() - startMs);
        resolve();
      });
    });
  }

  async truncate(sizeBytes: number): Promise<void> {
    this.#durableSizeBytes = Math.min(this.#durableSizeBytes, sizeBytes);
    await withFileErrors(this.#path, () => ftruncate(this.#descriptor, sizeBytes));
  }

  // Closing does not flush the page cache, so a synchronous call is faster than the thread pool.
  async close(): Promise<void> {
    await withFileErrors(this.#path, async () => {
      fs.closeSync(this.#descriptor);
      this.#uncached?.release();
      this.#durable?.release();
    });
  }
}

/** Returns a buffer that starts with the given bytes, and is valid until the next call. */
function joinedInScratch(buffers: readonly Uint8Array[]): Uint8Array {
  let position = 0;
  for (const buffer of buffers) {
    scratch.set(buffer, position);
    position += buffer.length;
  }
  return scratch;
}
