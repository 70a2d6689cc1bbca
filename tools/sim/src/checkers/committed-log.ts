import { assert, type Millis, type Offset, recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import type { PartitionRef } from "@sordini/metadata";
import {
  type BatchHeader,
  type HeaderView,
  iterateBatches,
  iterateRecords,
  readMarker,
  recordBytesOf,
} from "@sordini/records";
import type { AppendedBatches } from "./appended-batches.ts";
import type { ReplicationChecker } from "./replication/replication-checker.ts";

export interface CommittedRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headerNames: readonly string[];
}

/** Returns the data batches that have committed since the previous call, in log order. */
export type CommittedLog = () => (readonly NumberedRecord[])[];

export interface LogSources {
  readonly appended: AppendedBatches;
  readonly replication: ReplicationChecker;
}

/** Returns undefined while the partition does not exist. */
type FindPartition = () => PartitionRef | undefined;

export interface NumberedRecord extends CommittedRecord {
  readonly offset: Offset;
  readonly timestamp: Millis;
  readonly headers: readonly HeaderView[];
}

interface FollowedBatch {
  readonly header: BatchHeader;
  /** Set for a control batch, which has no records. */
  readonly marker: "commit" | "abort" | undefined;
  readonly records: readonly NumberedRecord[];
}

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/** Follows a partition up to its true high watermark, as if it were never compacted. */
export function followCommittedLog(find: FindPartition, sources: LogSources): CommittedLog {
  const nextBatches = followBatches(find, sources);
  return () => nextBatches().flatMap(({ header, records }) => (header.isControl ? [] : [records]));
}

/**
 * Follows a partition like `followCommittedLog`, but leaves out the records of open and aborted
 * transactions.
 */
export class TransactionalLog<T> {
  readonly #nextBatches: () => FollowedBatch[];
  readonly #parse: (record: NumberedRecord) => T | null;
  /** The records of each producer's open transaction. */
  readonly #open = new Map<number, NumberedRecord[]>();
  readonly #visible: { readonly offset: Offset; readonly parsed: T }[] = [];
  readonly #commits: { producerId: number; markerOffset: Offset; records: NumberedRecord[] }[] = [];
  #records: readonly T[] = [];
  #highWatermark: Offset = 0;

  /** `parse` returns null for a record that is of no interest. */
  constructor(
    find: FindPartition,
    sources: LogSources,
    parse: (record: NumberedRecord) => T | null,
  ) {
    this.#nextBatches = followBatches(find, sources);
    this.#parse = parse;
  }

  /** The records in offset order, including committed ones beyond the last stable offset. */
  get records(): readonly T[] {
    this.#catchUp();
    return this.#records;
  }

  /**
   * Returns the records below `end`. For a transaction without a marker below `end`, `isIncluded`
   * decides, unless it has been aborted since.
   */
  recordsBelow(end: Offset, isIncluded: (producerId: number) => boolean): T[] {
    this.#catchUp();
    const excluded = this.#commits
      .filter(({ producerId, markerOffset }) => markerOffset >= end && !isIncluded(producerId))
      .flatMap(({ records }) => records.map(({ offset }) => offset));
    const open = [...this.#open]
      .flatMap(([producerId, records]) => (isIncluded(producerId) ? records : []))
      .map((record) => ({ offset: record.offset, parsed: this.#parse(record) }));
    return [...this.#visible, ...open]
      .filter(({ offset }) => offset < end && !excluded.includes(offset))
      .sort((a, b) => a.offset - b.offset)
      .flatMap(({ parsed }) => (parsed === null ? [] : [parsed]));
  }

  get hasOpenTransaction(): boolean {
    this.#catchUp();
    return this.#open.size > 0;
  }

  get highWatermark(): Offset {
    this.#catchUp();
    return this.#highWatermark;
  }

  get lastStable(): Offset {
    const { highWatermark } = this;
    return Math.min(
      highWatermark,
      ...Array.from(this.#open.values(), ([first]) => first?.offset ?? 0),
    );
  }

  #catchUp(): void {
    for (const { header, marker, records } of this.#nextBatches()) {
      const { producerId } = header;
      const open = this.#open.get(producerId) ?? [];
      this.#highWatermark = header.nextOffset;
      if (header.isControl) {
        this.#open.delete(producerId);
        if (marker !== "commit") continue;
        this.#show(open);
        this.#commits.push({ producerId, markerOffset: header.baseOffset, records: open });
      } else if (header.isTransactional) {
        this.#open.set(producerId, [...open, ...records]);
      } else {
        this.#show(records);
      }
    }
    if (this.#records.length === this.#visible.length) return;
    this.#records = this.#visible.sort((a, b) => a.offset - b.offset).map(({ parsed }) => parsed);
  }

  #show(records: readonly NumberedRecord[]): void {
    for (const record of records) {
      const parsed = this.#parse(record);
      if (parsed !== null) this.#visible.push({ offset: record.offset, parsed });
    }
  }
}

/** Returns a function that returns the batches that have committed since its previous call. */
export function followBatches(
  find: FindPartition,
  { appended, replication }: LogSources,
): () => FollowedBatch[] {
  let offset: Offset = 0;
  return () => {
    const ref = find();
    const committed = ref && replication.committedOf(ref);
    if (ref === undefined || committed === undefined) return [];
    const batches: FollowedBatch[] = [];
    while (offset < committed.highWatermark) {
      const leaderEpoch = committed.epochs.epochOf(offset);
      const bytes = appended.get(ref, { leaderEpoch, baseOffset: offset });
      const [batch] = bytes === undefined ? [] : iterateBatches(bytes);
      assert(bytes !== undefined && batch !== undefined, `no batch was appended at ${offset}`);
      const { header } = batch;
      offset += header.lastOffsetDelta + 1;
      if (header.isControl) {
        batches.push({ header, marker: readMarker(bytes, batch)?.result, records: [] });
        continue;
      }
      const stored = iterateRecords(recordBytesOf(bytes, batch, decompression), header);
      const records = Array.from(stored, (record) => {
        const { key, value, timestamp } = record;
        const headers = record.readHeaders();
        const headerNames = headers.map((each) => each.key);
        return { offset: record.offset, timestamp, key, value, headers, headerNames };
      });
      batches.push({ header, marker: undefined, records });
    }
    return batches;
  };
}
