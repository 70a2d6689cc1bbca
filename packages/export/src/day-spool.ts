import type { FileHandle } from "node:fs/promises";
import { tmpdir } from "node:os";
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import { ByteWriter } from "@sordini/base";
import type { ConsumedRecord, TopicPartition } from "@sordini/client";
import { deserializeRecords, serializeRecord } from "@sordini/client/internal";
import { openTemporaryFile } from "@sordini/platform";
import { ExportError } from "./destination.ts";
import type { Day } from "./layout.ts";

/** The size of the records that wait in memory. Their buffers may be twice as large. */
const memoryBytesMax = 16 * 1024 ** 2;
/** The size of the compressed records in the temporary file. */
const fileBytesMax = 256 * 1024 ** 2;
/** The number of dates, which bounds the size of a claim. */
const dayCountMax = 50_000;
const sliceLength = 1_000;
const fastest = { params: { [constants.ZSTD_c_compressionLevel]: 1 } };

interface SpooledDay {
  /** The positions of its earlier records in the temporary file. */
  readonly blocks: { readonly position: number; readonly length: number }[];
  latest: ByteWriter;
  sizeBytes: number;
}

/** Sorts the records of one partition by date, in bounded memory. Each date keeps their order. */
export class DaySpool implements AsyncDisposable {
  readonly #source: TopicPartition;
  readonly #warn: (message: string) => void;
  readonly #days = new Map<Day, SpooledDay>();
  #memoryBytes = 0;
  #file: FileHandle | null = null;
  #fileBytes = 0;

  constructor(source: TopicPartition, warn: (message: string) => void) {
    this.#source = source;
    this.#warn = warn;
  }

  /** Each date with the size of its records. */
  get days(): { day: Day; sizeBytes: number }[] {
    return Array.from(this.#days, ([day, { sizeBytes }]) => ({ day, sizeBytes }));
  }

  add(day: Day, record: ConsumedRecord): void {
    const spooled = this.#days.getOrInsertComputed(day, newDay);
    const { length } = spooled.latest;
    serializeRecord(record, spooled.latest);
    spooled.sizeBytes += spooled.latest.length - length;
    this.#memoryBytes += spooled.latest.length - length;
  }

  /** Frees the memory if that is full, and returns whether the spool takes further records. */
  async makeSpace(): Promise<boolean> {
    if (this.#days.size >= dayCountMax) return false;
    if (this.#memoryBytes < memoryBytesMax) return true;
    if (this.#fileBytes >= fileBytesMax) return false;
    try {
      await this.#spill();
      return true;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      this.#warn(
        `Cannot sort records by date in ${tmpdir()} (${code}), so the files are smaller. ` +
          "Set TMPDIR to a directory with 1 GiB of free space.",
      );
      return false;
    }
  }

  /** Yields the records of a date, a few at a time. */
  async *read(day: Day): AsyncGenerator<ConsumedRecord[]> {
    const { blocks, latest } = this.#days.get(day) as SpooledDay;
    for (const { position, length } of blocks) {
      const block = Buffer.allocUnsafe(length);
      await this.#file?.read(block, 0, length, position).catch((cause: unknown) => {
        const message = `Cannot read a temporary file in ${tmpdir()}: ${(cause as Error).message}`;
        throw new ExportError(message, { cause, isTransient: true });
      });
      yield* this.#slicesOf(zstdDecompressSync(block));
    }
    yield* this.#slicesOf(latest.written);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#file?.close();
  }

  /** Moves the records to the temporary file. Those that it fails to write stay in memory. */
  async #spill(): Promise<void> {
    this.#file ??= await openTemporaryFile();
    for (const spooled of this.#days.values()) {
      if (spooled.latest.length === 0) continue;
      const block = zstdCompressSync(spooled.latest.written, fastest);
      await this.#file.appendFile(block);
      spooled.blocks.push({ position: this.#fileBytes, length: block.length });
      spooled.latest = new ByteWriter();
      this.#fileBytes += block.length;
    }
    this.#memoryBytes = 0;
  }

  *#slicesOf(bytes: Uint8Array): Generator<ConsumedRecord[]> {
    let slice: ConsumedRecord[] = [];
    for (const record of deserializeRecords(bytes, this.#source)) {
      if (slice.push(record) < sliceLength) continue;
      yield slice;
      slice = [];
    }
    if (slice.length > 0) yield slice;
  }
}

function newDay(): SpooledDay {
  return { blocks: [], latest: new ByteWriter(), sizeBytes: 0 };
}
