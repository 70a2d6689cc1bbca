import { BoundedMap, MalformedError, recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { checksumOf, type RedriveMark } from "@sordini/model";
import { iterateBatches, iterateRecords, type LocatedBatch, recordBytesOf } from "@sordini/records";
import { partitionName } from "../cluster/topic-partitions.ts";
import { isDenial, isUnknownTopic } from "../errors.ts";
import type { Admin } from "../types/admin.ts";

type Original = Pick<RedriveMark, "topic" | "partition" | "offset" | "checksum">;

/** The batches of one read. */
interface Page {
  readonly bytes: Uint8Array;
  readonly batches: readonly LocatedBatch[];
  readonly abortedOffsets: readonly number[];
  /** The checksums of the latest batch that was searched, by offset. */
  checksums: ReadonlyMap<number, string>;
}

const pageBytes = 64 << 10;
const pagesMax = 128;

/**
 * Finds out whether the originals of dead letters are in the log. Their offsets do not prove it:
 * the topic may have been recreated, restored or truncated, or their transaction aborted.
 */
export class Originals {
  readonly #admin: Admin;
  readonly #decompression;
  /** The letters of a partition are mostly in order, so they share reads. */
  readonly #pages = new BoundedMap<string, Page>(pagesMax);

  constructor(admin: Admin, maxDecompressedBytes = recordBatchBytesMax) {
    this.#admin = admin;
    this.#decompression = { compression: nodeCompression, bytesMax: maxDecompressedBytes };
  }

  /** Requires an offset below the partition's end. Returns false if the topic may not be read. */
  async has(original: Original): Promise<boolean> {
    const { offset, checksum } = original;
    const find = (page: Page | null | undefined) =>
      page?.batches.find(({ header }) => header.baseOffset <= offset && offset < header.nextOffset);
    const cached = this.#pages.get(partitionName(original));
    const page = find(cached) ? cached : await this.#read(original);
    const batch = find(page);
    if (!page || !batch || page.abortedOffsets.includes(batch.header.baseOffset)) return false;
    if (!page.checksums.has(offset)) page.checksums = this.#checksumsOf(page.bytes, batch);
    return page.checksums.get(offset) === checksum;
  }

  async #read({ topic, partition, offset }: Original): Promise<Page | null> {
    const position = { topic, partition, offset };
    const [read] = await this.#admin.readBatches([position], { bytesMax: pageBytes });
    if (read === undefined) return null;
    const { bytes, abortedOffsets, error } = read;
    if (error !== null) {
      if (isDenial(error) || isUnknownTopic(error)) return null;
      if (error.code === "OFFSET_OUT_OF_RANGE") return null;
      throw error;
    }
    const batches = [...iterateBatches(bytes)];
    const page = { bytes, batches, abortedOffsets, checksums: new Map<number, string>() };
    this.#pages.set(partitionName(position), page);
    return page;
  }

  #checksumsOf(bytes: Uint8Array, batch: LocatedBatch): Map<number, string> {
    const checksums = new Map<number, string>();
    try {
      const recordBytes = recordBytesOf(bytes, batch, this.#decompression);
      for (const record of iterateRecords(recordBytes, batch.header)) {
        checksums.set(record.offset, checksumOf(record));
      }
    } catch (error) {
      // A batch that is corrupt or too large proves nothing, so its copies go to all groups.
      if (!(error instanceof MalformedError)) throw error;
    }
    return checksums;
  }
}
