import { eachInParallel } from "@sordini/base";
import type { ClientApi, ConsumedBatch, ConsumedRecord, PartitionProgress } from "@sordini/client";
import { SordiniError } from "@sordini/client";
import { fingerprintOf } from "@sordini/client/internal";
import { copyReaderOption } from "@sordini/model";
import type { ClaimChain, StagedRange } from "./claim-chain.ts";
import { DaySpool } from "./day-spool.ts";
import { type Destination, ExportError } from "./destination.ts";
import type { ClaimedFile, Manifest } from "./documents.ts";
import type { FileFormat } from "./format.ts";
import { type Day, dayOf, directoryOf, positionName } from "./layout.ts";
import { type OpenFile, StagedFiles } from "./staged-files.ts";

const fetchBytes = 4 * 1024 ** 2;
/** Dates of at most this size are staged side by side, since they mostly wait for the store. */
const smallDayBytes = 1024 ** 2;

export interface StageOptions {
  readonly client: ClientApi;
  readonly topic: string;
  readonly destination: Destination;
  readonly manifest: Manifest;
  readonly fileFormat: FileFormat;
  readonly fileBytes: number;
  readonly signal: AbortSignal;
  readonly warn: (message: string) => void;
}

/**
 * Stages the records at the chain's position, with a file for each date. The range ends when the
 * first record's file or the spool of the other dates is full, or the partition ends.
 */
export async function stageRange(chain: ClaimChain, options: StageOptions): Promise<StagedRange> {
  const files = new StagedFiles(options);
  const source = { topic: options.topic, partition: chain.partition };
  await using spool = new DaySpool(source, options.warn);
  const writer = new RangeWriter(chain, { files, spool }, options);
  try {
    await writer.read();
    return await writer.finish();
  } catch (error) {
    await files.cancel();
    throw error;
  }
}

class RangeWriter {
  readonly #options: StageOptions;
  readonly #partition: number;
  readonly #files: StagedFiles;
  readonly #spool: DaySpool;
  readonly #range: Omit<StagedRange, "files" | "sizeBytes">;
  /** The file of the first record's date. A range may have only markers and aborted records. */
  #first: { readonly day: Day; readonly file: OpenFile } | null = null;
  #lastRecord: ConsumedRecord | undefined;

  constructor(
    { partition, position, last }: ClaimChain,
    { files, spool }: { files: StagedFiles; spool: DaySpool },
    options: StageOptions,
  ) {
    this.#options = options;
    this.#partition = partition;
    this.#files = files;
    this.#spool = spool;
    this.#range = {
      start: position,
      end: position,
      leaderEpoch: last?.leaderEpoch ?? -1,
      readFrom: last?.readFrom ?? position,
      lastRecord: last?.lastRecord ?? null,
      stagedAtMs: Date.now(),
    };
  }

  async read(): Promise<void> {
    const { client, topic, signal } = this.#options;
    const { start, leaderEpoch, readFrom } = this.#range;
    // An export has no dead letters, so every redriven copy is for another group.
    const firstOffsets = new Map([[topic, Array<number>(this.#partition + 1).fill(readFrom)]]);
    const internal = { [copyReaderOption]: { group: "", firstOffsets } };
    await using consumer = client.consumer({ ...internal, stopAtEnd: true, fetchBytes });
    const onProgress = (progress: PartitionProgress): void => {
      // Compaction may have removed the original of a redriven copy.
      this.#range.readFrom = Math.max(this.#range.readFrom, progress.compactedEnd ?? 0);
      this.#moveTo(progress);
    };
    const batches = consumer.batches(
      { topic, partition: this.#partition, from: start, leaderEpoch },
      { signal, onProgress },
    );
    try {
      for await (const batch of batches) if (!(await this.#add(batch))) break;
    } catch (error) {
      // If retention has overtaken the export, these files have the only copy of its records. The
      // next attempt finds out what is wrong with the log.
      if (!(error instanceof SordiniError) || error.code !== "OFFSET_OUT_OF_RANGE") throw error;
    }
    if (this.#range.end === start) throw this.#logChanged();
  }

  async finish(): Promise<StagedRange> {
    if (this.#lastRecord) this.#range.lastRecord = fingerprintOf(this.#lastRecord);
    const files = this.#first === null ? [] : [await this.#first.file.finish()];
    const stage = async ({ day }: { day: Day }): Promise<void> => {
      for await (const file of this.#stageSpooled(day)) files.push(file);
    };
    const { small = [], large = [] } = Object.groupBy(this.#spool.days, ({ sizeBytes }) =>
      sizeBytes <= smallDayBytes ? "small" : "large",
    );
    await eachInParallel(small, stage);
    for (const each of large) await stage(each);
    files.sort((a, b) => (a.name < b.name ? -1 : 1));
    const sizeBytes = files.reduce((sum, file) => sum + file.sizeBytes, 0);
    return { ...this.#range, sizeBytes, files };
  }

  /** Returns whether the range takes further records. */
  async #add(batch: ConsumedBatch): Promise<boolean> {
    if (batch.firstOffset < this.#range.end) throw this.#logChanged();
    const records = [...batch];
    if (records[0] === undefined) {
      this.#moveTo({ position: batch.nextOffset, leaderEpoch: batch.leaderEpoch });
      return true;
    }
    if (this.#first === null) {
      const day = this.#dayOf(records[0]);
      this.#first = { day, file: await this.#open(day, this.#range.start) };
    }
    const { day, file } = this.#first;
    const own = records.filter((record) => this.#dayOf(record) === day);
    const refused = own[await file.add(own)];
    const taken = refused === undefined ? records : records.slice(0, records.indexOf(refused));
    if (taken.length === 0) return false;
    for (const record of taken) {
      if (this.#dayOf(record) !== day) this.#spool.add(this.#dayOf(record), record);
    }
    this.#lastRecord = taken.at(-1);
    this.#moveTo({ position: refused?.offset ?? batch.nextOffset, leaderEpoch: batch.leaderEpoch });
    const isFull = refused !== undefined || file.sizeBytes >= this.#options.fileBytes;
    return !isFull && (await this.#spool.makeSpace());
  }

  /** Yields the files of a date. The first is named by the range, and others by their records. */
  async *#stageSpooled(day: Day): AsyncGenerator<ClaimedFile> {
    const { fileBytes, signal } = this.#options;
    let file = await this.#open(day, this.#range.start);
    for await (const slice of this.#spool.read(day)) {
      signal.throwIfAborted();
      let left = file.sizeBytes < fileBytes ? slice.slice(await file.add(slice)) : slice;
      while (left[0] !== undefined) {
        yield await file.finish();
        file = await this.#open(day, left[0].offset);
        left = left.slice(await file.add(left));
      }
    }
    yield await file.finish();
  }

  /** Version 1 puts all records under the date of the export. */
  #dayOf({ timestampMs }: ConsumedRecord): Day {
    return dayOf(this.#options.manifest.version === 1 ? this.#range.stagedAtMs : timestampMs);
  }

  #open(day: Day, start: number): Promise<OpenFile> {
    const directory = directoryOf(day, this.#options.manifest.version);
    return this.#files.open(`${directory}/${positionName({ partition: this.#partition, start })}`);
  }

  #moveTo({ position, leaderEpoch }: { position: number; leaderEpoch: number }): void {
    // The consumer moves back if records that it has passed were truncated.
    if (position < this.#range.end) throw this.#logChanged();
    if (position === this.#range.end) return;
    this.#range.end = position;
    this.#range.leaderEpoch = leaderEpoch;
  }

  #logChanged(): ExportError {
    const name = `${this.#options.topic}-${this.#partition}`;
    const message = `Cannot read ${name} at offset ${this.#range.end}, because its log has changed`;
    return new ExportError(message, { isTransient: true });
  }
}
