import { assert, type Clock, type Crc32c, MalformedError, type Offset } from "@sordini/base";
import type { TransactionMarker } from "@sordini/model";
import {
  BatchBuilder,
  buildMarkerBatch,
  type Decompression,
  iterateBatches,
  iterateRecords,
  type LocatedBatch,
  noProducer,
  readMarker,
  recordBytesOf,
  type RecordHeader,
  type RecordView,
} from "@sordini/records";

/** Converts a state machine's records to and from bytes. A null value is a tombstone. */
export interface RecordCodec<R> {
  encodeRecord(record: R): EncodedRecord & { readonly headers?: readonly RecordHeader[] };
  /** Throws MalformedError if the record cannot be decoded. */
  decodeRecord(record: EncodedRecord, source: Pick<RecordView, "readHeaders">): R;
  /**
   * Needed only for a topic to which clients may write. It replaces a record without a key, and the
   * records of a batch that cannot be read, so that no client can keep the log from loading.
   */
  readonly unreadableRecord?: R;
}

export interface EncodedRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** The producer of a batch. Both fields are -1 for a batch that is not part of a transaction. */
export interface BatchProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** A control batch that ends a producer's transaction. */
export interface Marker extends TransactionMarker {
  readonly kind: "marker";
}

/** The batch that a plan appends: either records, which commit atomically, or a marker. */
export type BatchToWrite<R> =
  | {
      readonly kind: "data";
      readonly records: readonly R[];
      readonly transaction?: BatchProducer | undefined;
    }
  | Marker;

/** A batch as replay sees it. */
export type LogBatch<R> = DataBatch<R> | (Marker & { readonly offset: Offset });

export interface DataBatch<R> extends BatchProducer {
  readonly kind: "data";
  readonly isTransactional: boolean;
  /** The offsets have gaps if the log has been compacted. */
  readonly records: readonly { readonly offset: Offset; readonly record: R }[];
}

/** Returns the batch that replay will see if `batch` is appended at `baseOffset`. */
export function toLogBatch<R>(batch: BatchToWrite<R>, baseOffset: Offset): LogBatch<R> {
  if (batch.kind === "marker") return { ...batch, offset: baseOffset };
  const { transaction, records } = batch;
  return {
    kind: "data",
    producerId: transaction?.producerId ?? noProducer.id,
    producerEpoch: transaction?.producerEpoch ?? noProducer.epoch,
    isTransactional: transaction !== undefined,
    records: records.map((record, i) => ({ offset: baseOffset + i, record })),
  };
}

/** Writes and reads the header that says to which principal a record is charged. */
interface RecordOwners<R> {
  headerOf(record: R): RecordHeader | null;
  onReplayed(record: R, view: RecordView): void;
}

export interface BatchCodecOptions {
  readonly clock: Clock;
  readonly crc32c: Crc32c;
  /** Needed only for a topic to which clients may write. A coordinator never compresses. */
  readonly decompression?: Decompression | undefined;
}

/** Converts a coordinator's batches to and from Kafka's record batch format. */
export class BatchCodec<R> {
  readonly #records: RecordCodec<R>;
  readonly #clock: Clock;
  readonly #crc32c: Crc32c;
  readonly #decompression: Decompression | undefined;
  readonly #builder = new BatchBuilder({ bytesMax: Number.MAX_SAFE_INTEGER });

  constructor(records: RecordCodec<R>, options: BatchCodecOptions) {
    this.#records = records;
    this.#clock = options.clock;
    this.#crc32c = options.crc32c;
    this.#decompression = options.decompression;
  }

  /** Encodes one batch. The leader stamps the base offset when it appends the batch. */
  encode(batch: LogBatch<R>, owners: RecordOwners<R>): Uint8Array {
    const crc32c = this.#crc32c;
    const now = this.#clock.wallMs();
    if (batch.kind === "marker") return buildMarkerBatch(batch, { timestamp: now, crc32c });
    this.#builder.reset();
    for (const { record } of batch.records) {
      let encoded = this.#records.encodeRecord(record);
      const owner = encoded.value === null ? null : owners.headerOf(record);
      if (owner !== null) encoded = { ...encoded, headers: [...(encoded.headers ?? []), owner] };
      const fits = this.#builder.append(encoded, now);
      assert(fits, "the batch of one plan must be smaller than 2 GB");
    }
    const { producerId: id, producerEpoch: epoch, isTransactional } = batch;
    const producer = isTransactional
      ? { id, epoch, baseSequence: -1, isTransactional }
      : noProducer;
    return this.#builder.build({ crc32c, producer });
  }

  /** Decodes consecutive batches. It skips unknown types of control batch. */
  *decode(bytes: Uint8Array, owners?: RecordOwners<R>): Generator<LogBatch<R>> {
    for (const batch of iterateBatches(bytes)) {
      const { producerId, producerEpoch, isTransactional, isControl } = batch.header;
      if (isControl) {
        const marker = readMarker(bytes, batch);
        if (marker !== null) yield { kind: "marker", offset: batch.header.baseOffset, ...marker };
        continue;
      }
      const records = this.#decodeRecords(bytes, batch, owners);
      yield { kind: "data", producerId, producerEpoch, isTransactional, records };
    }
  }

  #decodeRecords(
    bytes: Uint8Array,
    batch: LocatedBatch,
    owners: RecordOwners<R> | undefined,
  ): DataBatch<R>["records"] {
    const { unreadableRecord } = this.#records;
    const records: DataBatch<R>["records"][number][] = [];
    try {
      const recordBytes = recordBytesOf(bytes, batch, this.#decompression);
      for (const view of iterateRecords(recordBytes, batch.header)) {
        const { key, value, offset } = view;
        const record =
          key === null ? unreadableRecord : this.#records.decodeRecord({ key, value }, view);
        if (record === undefined) continue;
        records.push({ offset, record });
        owners?.onReplayed(record, view);
      }
      return records;
    } catch (error) {
      if (unreadableRecord === undefined || !(error instanceof MalformedError)) throw error;
      return [{ offset: batch.header.baseOffset, record: unreadableRecord }];
    }
  }
}
