import type { ClientApi, ConsumedBatch, PartitionProgress } from "@sordini/client";
import { SordiniError } from "@sordini/client";
import { copyReaderOption } from "@sordini/model";
import type { ClaimChain } from "./claim-chain.ts";
import { type Destination, ExportError, type Upload } from "./destination.ts";
import { type Claim, positionName } from "./documents.ts";
import type { FileEncoder, FileFormat } from "./format.ts";

const fetchBytes = 4 * 1024 ** 2;

export interface StageOptions {
  readonly client: ClientApi;
  readonly topic: string;
  readonly destination: Destination;
  readonly fileFormat: FileFormat;
  readonly fileBytes: number;
  readonly signal: AbortSignal;
}

/** A range of a partition, and the staged file with its records. */
export interface StagedRange extends Omit<Claim, "topicId" | "isPublished"> {
  readonly recordCount: number;
}

/** Stages the records at the chain's position, until the file is full or the partition ends. */
export async function stageFile(chain: ClaimChain, options: StageOptions): Promise<StagedRange> {
  const writer = new RangeWriter(chain, options);
  try {
    await writer.read();
    return await writer.finish();
  } catch (error) {
    // What cannot be deleted now is deleted once another file has claimed this position.
    await writer.cancel();
    throw error;
  }
}

interface OpenFile {
  readonly encoder: FileEncoder;
  readonly upload: Upload;
  readonly markerId: string;
}

class RangeWriter {
  readonly #options: StageOptions;
  readonly #partition: number;
  readonly #range: { -readonly [Key in Exclude<keyof StagedRange, "file">]: StagedRange[Key] };
  /** Null until the first record, because a range may have only markers and aborted records. */
  #file: OpenFile | null = null;
  #marker: Upload | null = null;

  constructor({ partition, position, last }: ClaimChain, options: StageOptions) {
    this.#options = options;
    this.#partition = partition;
    this.#range = {
      start: position,
      end: position,
      leaderEpoch: last?.leaderEpoch ?? -1,
      readFrom: last?.readFrom ?? position,
      stagedAtMs: Date.now(),
      sizeBytes: 0,
      recordCount: 0,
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
      // If retention has overtaken the export, this file has the only copy of its records. The
      // next attempt finds out what is wrong with the log.
      if (!(error instanceof SordiniError) || error.code !== "OFFSET_OUT_OF_RANGE") throw error;
    }
    if (this.#range.end === start) throw this.#logChanged();
  }

  async finish(): Promise<StagedRange> {
    if (this.#file === null) return { ...this.#range, file: null };
    const { encoder, upload, markerId } = this.#file;
    await this.#append(upload, await encoder.finish());
    return { ...this.#range, file: { ...(await upload.finish()), markerId } };
  }

  async cancel(): Promise<void> {
    await Promise.allSettled([this.#file?.upload.cancel(), this.#marker?.cancel()]);
  }

  /** Returns whether the file takes further records. */
  async #add(batch: ConsumedBatch): Promise<boolean> {
    if (batch.firstOffset < this.#range.end) throw this.#logChanged();
    const records = [...batch];
    if (records.length === 0) {
      this.#moveTo({ position: batch.nextOffset, leaderEpoch: batch.leaderEpoch });
      return true;
    }
    this.#file ??= await this.#open();
    const { encoder, upload } = this.#file;
    const count = await encoder.add(records);
    const refused = records[count];
    const position = refused?.offset ?? batch.nextOffset;
    if (count > 0) this.#moveTo({ position, leaderEpoch: batch.leaderEpoch });
    this.#range.recordCount += count;
    await this.#append(upload, encoder.take());
    return refused === undefined && this.#range.sizeBytes < this.#options.fileBytes;
  }

  async #open(): Promise<OpenFile> {
    const { destination, fileFormat } = this.#options;
    const { start, stagedAtMs } = this.#range;
    const day = new Date(stagedAtMs).toISOString().slice(0, 10);
    const name = positionName({ partition: this.#partition, start }) + fileFormat.extension;
    const stage = () => destination.stage(`${day}/${name}`);
    // The marker is the older of the two, so it never expires after the file.
    this.#marker = await stage();
    const { id: markerId } = await this.#marker.finish();
    return { encoder: await fileFormat.open(), upload: await stage(), markerId };
  }

  async #append(upload: Upload, chunks: readonly Uint8Array[]): Promise<void> {
    for (const chunk of chunks) this.#range.sizeBytes += chunk.length;
    if (chunks.length > 0) await upload.append(chunks);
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
