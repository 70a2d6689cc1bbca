import { chunkBytesMax, type Millis, type Offset } from "@sordini/base";
import { maxTimestampAt } from "@sordini/records";
import type { SegmentState } from "../journal/log-state.ts";
import { type File, FileError, type Files } from "../ports/files.ts";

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
  readonly #files: Files;
  readonly #segment: NewSegment;
  readonly #file: File;
  #buffered: Uint8Array[] = [];
  #bufferedBytes = 0;
  #writtenBytes = 0;
  #maxTimestamp: Millis = -1;
  #isClosed = false;

  private constructor(files: Files, { segment, file }: { segment: NewSegment; file: File }) {
    this.#files = files;
    this.#segment = segment;
    this.#file = file;
  }

  /** Creates the file, overwriting a partial one that a crash may have left. */
  static async begin(files: Files, segment: NewSegment): Promise<SegmentWriter> {
    const file = await files.open(segment.path, "replace");
    return new SegmentWriter(files, { segment, file });
  }

  get sizeBytes(): number {
    return this.#writtenBytes + this.#bufferedBytes;
  }

  get state(): SegmentState {
    const { baseOffset, createdMs, generation } = this.#segment;
    const [sizeBytes, maxTimestamp] = [this.sizeBytes, this.#maxTimestamp];
    return { baseOffset, sizeBytes, maxTimestamp, createdMs, identity: 0, generation };
  }

  async add(batch: Uint8Array): Promise<void> {
    this.#buffered.push(batch);
    this.#bufferedBytes += batch.length;
    this.#maxTimestamp = Math.max(this.#maxTimestamp, maxTimestampAt(batch, 0));
    if (this.#bufferedBytes >= chunkBytesMax) await this.#write();
  }

  /** Writes, syncs and closes the file. The caller must still sync the directory. */
  async finish(): Promise<void> {
    await this.#write();
    await this.#file.sync();
    await this.#close();
  }

  /** Closes and removes the file. This is safe after an error, and if the directory is gone. */
  async discard(): Promise<void> {
    try {
      await this.#close();
      await this.#files.remove(this.#segment.path);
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

  async #write(): Promise<void> {
    await this.#file.write(this.#buffered, this.#writtenBytes);
    this.#writtenBytes += this.#bufferedBytes;
    this.#bufferedBytes = 0;
    this.#buffered = [];
  }
}
