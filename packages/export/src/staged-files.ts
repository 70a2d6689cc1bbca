import { eachInParallel } from "@sordini/base";
import type { ConsumedRecord } from "@sordini/client";
import type { Destination, Upload } from "./destination.ts";
import type { ClaimedFile } from "./documents.ts";
import type { FileEncoder, FileFormat } from "./format.ts";
import { positionOfFile } from "./layout.ts";

interface FileOptions {
  readonly destination: Destination;
  readonly fileFormat: FileFormat;
}

/** The files of one range, which are claimed or cancelled together. */
export class StagedFiles {
  readonly #options: FileOptions;
  readonly #uploads: Upload[] = [];

  constructor(options: FileOptions) {
    this.#options = options;
  }

  /** Starts a file and its marker. `path` lacks the format's extension. */
  async open(path: string): Promise<OpenFile> {
    const { fileFormat } = this.#options;
    const name = path + fileFormat.extension;
    // The marker is the older of the two, so it never expires after the file.
    const { id: markerId } = await (await this.#stage(name)).finish();
    return new OpenFile(await fileFormat.open(), await this.#stage(name), markerId);
  }

  /** What this cannot delete is deleted once a claim has passed its position. */
  async cancel(): Promise<void> {
    await Promise.allSettled(this.#uploads.map((upload) => upload.cancel()));
  }

  async #stage(name: string): Promise<Upload> {
    const upload = await this.#options.destination.stage(name);
    this.#uploads.push(upload);
    return upload;
  }
}

/** A staged file that takes records. */
export class OpenFile {
  sizeBytes = 0;
  #recordCount = 0;
  readonly #encoder: FileEncoder;
  readonly #upload: Upload;
  readonly #markerId: string;

  constructor(encoder: FileEncoder, upload: Upload, markerId: string) {
    this.#encoder = encoder;
    this.#upload = upload;
    this.#markerId = markerId;
  }

  /** Returns how many records it took, like `FileEncoder.add`. */
  async add(records: readonly ConsumedRecord[]): Promise<number> {
    const count = await this.#encoder.add(records);
    this.#recordCount += count;
    await this.#append(this.#encoder.take());
    return count;
  }

  async finish(): Promise<ClaimedFile> {
    await this.#append(await this.#encoder.finish());
    const counts = { recordCount: this.#recordCount, sizeBytes: this.sizeBytes };
    return { ...(await this.#upload.finish()), markerId: this.#markerId, ...counts };
  }

  async #append(chunks: readonly Uint8Array[]): Promise<void> {
    for (const chunk of chunks) this.sizeBytes += chunk.length;
    if (chunks.length > 0) await this.#upload.append(chunks);
  }
}

/**
 * Deletes the staged files that can never be published, because their partition's chain has passed
 * them. No age makes it safe to delete others: a frozen exporter could still claim them.
 */
export async function discardPassed(
  destination: Destination,
  positionOf: (partition: number) => number,
  names?: readonly string[],
): Promise<void> {
  await eachInParallel(await destination.listStaged(names), async (file) => {
    const named = positionOfFile(file.name);
    if (named && named.start < positionOf(named.partition)) await destination.discard(file);
  });
}
