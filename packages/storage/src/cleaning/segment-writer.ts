import {
  ByteWriter,
  chunkBytesMax,
  type Crc32c,
  type Epoch,
  type Millis,
  type Offset,
} from "@sordini/base";
import { baseOffsetAt, leaderEpochAt, maxTimestampAt, nextOffsetAt } from "@sordini/records";
import type { SegmentState } from "../journal/log-state.ts";
import { cleaningFreeBytesMin, rewriteUnsyncedBytesMax, segmentOffsetsLimit } from "../limits.ts";
import { BlockIndex } from "../indexes/block-index.ts";
import { type File, FileError, type Files } from "../ports/files.ts";
import { fillerBatch } from "./fillers.ts";

export interface WrittenSegment extends SegmentState {
  readonly index: BlockIndex;
}

interface WriterPorts {
  readonly files: Files;
  readonly crc32c: Crc32c;
}

/** The identity of the segment to be written. */
export interface NewSegment {
  readonly path: string;
  readonly baseOffset: Offset;
  readonly createdMs: Millis;
  readonly generation: number;
}

/**
 * Writes a cleaned segment next to its sources. Nothing refers to the file until the log swaps it
 * in, so after any earlier error it can simply be discarded, which also frees its disk space.
 */
export class SegmentWriter {
  readonly #ports: WriterPorts;
  readonly #segment: NewSegment;
  readonly #file: File;
  /** Small batches are copied, because a view would keep a whole read in memory for each one. */
  readonly #buffered = new ByteWriter();
  #syncedBytes = 0;
  #writtenBytes = 0;
  #maxTimestamp: Millis = -1;
  #isClosed = false;
  readonly #index: BlockIndex;
  /** The offset after the last batch. */
  nextOffset: Offset;
  /** The end of the last dropped batch that had a delete horizon. Its filler inherits that flag. */
  deleteHorizonEnd: Offset = 0;

  private constructor(ports: WriterPorts, { segment, file }: { segment: NewSegment; file: File }) {
    this.#ports = ports;
    this.#index = new BlockIndex({ offset: segment.baseOffset, position: 0 });
    this.nextOffset = segment.baseOffset;
    this.#segment = segment;
    this.#file = file;
  }

  /** Creates the file, overwriting a partial one that a crash may have left. */
  static async begin(ports: WriterPorts, segment: NewSegment): Promise<SegmentWriter> {
    const file = await ports.files.open(segment.path, "replace");
    return new SegmentWriter(ports, { segment, file });
  }

  get sizeBytes(): number {
    return this.#writtenBytes + this.#buffered.length;
  }

  get state(): WrittenSegment {
    const { baseOffset, createdMs, generation } = this.#segment;
    const [sizeBytes, maxTimestamp] = [this.sizeBytes, this.#maxTimestamp];
    return {
      baseOffset,
      sizeBytes,
      maxTimestamp,
      createdMs,
      identity: 0,
      generation,
      index: this.#index,
    };
  }

  /**
   * Adds one batch, after a filler if offsets were skipped. It returns a promise only if it writes,
   * and the caller must then wait for that.
   */
  add(batch: Uint8Array): void | Promise<void> {
    const offset = baseOffsetAt(batch, 0);
    if (offset > this.nextOffset) this.fillTo({ offset, epoch: leaderEpochAt(batch, 0) });
    this.#note(batch);
    return this.#buffer(batch);
  }

  #note(batch: Uint8Array): void {
    this.nextOffset = nextOffsetAt(batch, 0);
    this.#maxTimestamp = Math.max(this.#maxTimestamp, maxTimestampAt(batch, 0));
    this.#index.add(batch, 0);
  }

  /** Covers the remaining offsets below `offset`, which belong to `epoch`, with a filler. */
  fillTo({ offset, epoch }: { offset: Offset; epoch: Epoch }): void {
    while (this.nextOffset < offset) {
      const from = this.nextOffset;
      const hasDeleteHorizon = from < this.deleteHorizonEnd;
      const end = hasDeleteHorizon ? this.deleteHorizonEnd : offset;
      const to = Math.min(end, from + segmentOffsetsLimit);
      const filler = fillerBatch({ from, to, epoch, hasDeleteHorizon }, this.#ports.crc32c);
      this.#note(filler);
      this.#buffered.raw(filler);
    }
  }

  /** Writes, syncs and closes the file. The caller must still sync the directory. */
  async finish(): Promise<void> {
    await this.#write(new Uint8Array(0));
    await this.#sync();
    await this.#close();
  }

  /** Closes and removes the file. This is safe after an error, and if the directory is gone. */
  async discard(): Promise<void> {
    try {
      await this.#close();
      await this.#ports.files.remove(this.#segment.path);
    } catch (error) {
      // Recovery removes the file at the next start.
      if (!(error instanceof FileError)) throw error;
    }
  }

  /** Closes the file only once, because its descriptor may be reused afterwards. */
  async #close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#file.close();
  }

  #buffer(bytes: Uint8Array): void | Promise<void> {
    if (this.#buffered.length + bytes.length >= chunkBytesMax) return this.#write(bytes);
    this.#buffered.raw(bytes);
    return undefined;
  }

  /** Writes the buffered bytes, followed by `bytes`. */
  async #write(bytes: Uint8Array): Promise<void> {
    const buffers = [this.#buffered.written, bytes].filter(({ length }) => length > 0);
    await this.#file.write(buffers, this.#writtenBytes);
    this.#writtenBytes += this.#buffered.length + bytes.length;
    this.#buffered.length = 0;
    if (this.#writtenBytes - this.#syncedBytes >= rewriteUnsyncedBytesMax) await this.#sync();
  }

  async #sync(): Promise<void> {
    await this.#file.sync();
    this.#syncedBytes = this.#writtenBytes;
  }
}

/** Throws ENOSPC unless the log at `path` has space for a new segment beside its sources. */
export async function checkFreeSpace(
  files: Files,
  { path, sizeBytes }: { readonly path: string; readonly sizeBytes: number },
): Promise<void> {
  const wanted = sizeBytes + cleaningFreeBytesMin;
  if ((await files.freeBytes(path)) >= wanted) return;
  throw new FileError("ENOSPC", `Rewriting a segment of ${path} requires ${wanted} free bytes`);
}
