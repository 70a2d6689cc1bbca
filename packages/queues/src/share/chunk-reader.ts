import { type Crc32c, chunkBytesMax, type Failure, isFailure, type Offset } from "@sordini/base";
import {
  downloading,
  type FetchedPartition,
  type FetchReader,
  type Isolation,
  type LeaderReplica,
} from "@sordini/broker/feature";
import {
  type BatchHeader,
  type ExtractedRecords,
  type ExtractQuery,
  iterateBatches,
  opaqueBatch,
  readBatchHeader,
  withExtractedRecords,
} from "@sordini/records";
import type { OffsetSpan } from "@sordini/replication";
import type { RecordInspector } from "@sordini/storage";
import { shareReadBytesMin } from "../limits.ts";

/** A span of a log. Offsets that none of its batches covers have nothing to deliver. */
export interface Chunk extends OffsetSpan, Pick<ExtractedRecords, "omittedBytes"> {
  readonly isolation: Isolation;
  readonly sizeBytes: number;
  readonly batches: readonly ChunkBatch[];
}

/** A stored batch, or the uncompressed records of a part of one. */
export interface ChunkBatch extends OffsetSpan {
  readonly bytes: Uint8Array;
  readonly header: BatchHeader;
  readonly isExtracted: boolean;
}

export interface ChunkRequest extends Pick<ExtractQuery, "omit"> {
  readonly offset: Offset;
  readonly isolation: Isolation;
  /** About how many records the reader needs. */
  readonly recordCount: number;
  /** Decides whether to extract records from the first batch, instead of returning all of it. */
  readonly shouldExtract: (batch: ChunkBatch) => boolean;
}

export interface ChunkReaderOptions {
  readonly reader: FetchReader;
  readonly inspector: RecordInspector;
  readonly crc32c: Crc32c;
}

/** Reads the deliverable batches of one partition, in amounts that suit the records wanted. */
export class ChunkReader {
  readonly #leader: LeaderReplica;
  readonly #options: ChunkReaderOptions;
  #bytesPerRecord = 0;

  constructor(leader: LeaderReplica, options: ChunkReaderOptions) {
    this.#leader = leader;
    this.#options = options;
  }

  /** Returns a chunk that starts at the offset and is not empty, or an error. Never rejects. */
  async read(request: ChunkRequest): Promise<Chunk | Failure> {
    const { offset, isolation, recordCount } = request;
    const { reader } = this.#options;
    const { topicId, partition } = this.#leader.ref;
    const wantedBytes = Math.ceil(recordCount * this.#bytesPerRecord);
    const bytesMax = Math.min(chunkBytesMax, shareReadBytesMin + wantedBytes);
    const position = { topicId, partition, leaderEpoch: -1, offset, bytesMax };
    const limit = { bytesMax, isolation, isStrict: false };
    let read = await reader.read(this.#leader, position, limit);
    if (read === downloading) {
      await this.#leader.cold.prefetch(this.#leader, { offset, timeoutMs: Infinity });
      // The leadership may have ended meanwhile.
      const isLeader = reader.find(position, { rack: "", listener: "" }) === this.#leader;
      if (isLeader) read = await reader.read(this.#leader, position, limit);
    }
    if (typeof read !== "string" && isFailure<FetchedPartition>(read)) return read;
    if (typeof read === "string" || read.nextOffset <= offset) {
      return reader.offsetNotAvailableError(position);
    }
    const batches = deliverableBatchesOf(read);
    const chunk = {
      from: offset,
      to: read.nextOffset,
      isolation,
      sizeBytes: read.sizeBytes,
      batches,
    };
    const [first] = batches;
    if (first === undefined) return chunk;
    if (request.shouldExtract(first)) return this.#extract(chunk, bytesMax, request);
    this.#bytesPerRecord = first.bytes.length / first.header.recordCount;
    return chunk;
  }

  /** Returns a chunk with only about `bytesMax` of the first batch's records, uncompressed. */
  async #extract(chunk: Chunk, bytesMax: number, { omit }: ChunkRequest): Promise<Chunk | Failure> {
    const { inspector, crc32c } = this.#options;
    const stored = chunk.batches[0] as ChunkBatch;
    const located = { position: 0, header: stored.header };
    const from = Math.max(chunk.from, stored.from);
    const query = { kind: "extract", from, to: stored.to, bytesMax, omit } as const;
    const caller = `queues:${this.#leader.name}`;
    const found = await inspector.inspect(opaqueBatch(stored.bytes, located), query, caller);
    if (isFailure<ExtractedRecords>(found)) return found;
    const { nextOffset: to, omittedBytes = 0 } = found;
    if (found.count === 0) return { ...chunk, to, sizeBytes: 0, batches: [] };
    this.#bytesPerRecord = found.block.length / found.count;
    const bytes = withExtractedRecords(stored.bytes, located, { ...found, crc32c });
    const batch = { from, to, bytes, header: readBatchHeader(bytes, 0), isExtracted: true };
    return { ...chunk, to, sizeBytes: bytes.length, batches: [batch], omittedBytes };
  }
}

/** Whether finding records in a batch is too expensive to repeat for every request. */
export function isCostlyToSearch({ header, isExtracted }: ChunkBatch): boolean {
  return !isExtracted && (header.compression !== "none" || header.sizeBytes > shareReadBytesMin);
}

/** Returns the batches of a read, except for control batches, aborted batches and empty ones. */
function deliverableBatchesOf({ recordSets, aborted = [] }: FetchedPartition): ChunkBatch[] {
  const batches: ChunkBatch[] = [];
  // The aborted transactions are in the order of their first batches in the read.
  const abortedUntil = new Map<number, Offset>();
  let abortedIndex = 0;
  for (const recordSet of recordSets) {
    for (const { position, header } of iterateBatches(recordSet)) {
      const { baseOffset: from, nextOffset: to, producerId } = header;
      if (header.isControl) continue;
      if (header.isTransactional) {
        const next = aborted[abortedIndex];
        if (next?.producerId === producerId && next.firstOffset <= from) {
          abortedUntil.set(producerId, next.markerOffset);
          abortedIndex += 1;
        }
        if (from < (abortedUntil.get(producerId) ?? -1)) continue;
      }
      if (header.recordCount === 0) continue;
      const bytes = recordSet.subarray(position, position + header.sizeBytes);
      batches.push({ from, to, bytes, header, isExtracted: false });
    }
  }
  return batches;
}
