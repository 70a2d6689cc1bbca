import {
  assert,
  ByteReader,
  ByteWriter,
  type Clock,
  type Crc32c,
  MalformedError,
  type Offset,
  viewOf,
} from "@sordini/base";
import {
  attributesAtByte,
  BatchBuilder,
  controlBit,
  controlTypeOf,
  iterateBatches,
  iterateRecords,
  noProducer,
  recordBytesOf,
  type RecordView,
  sealBatch,
  transactionalBit,
} from "@sordini/records";

/** Converts a state machine's records to and from bytes. A null value is a tombstone. */
export interface RecordCodec<R> {
  encodeRecord(record: R): EncodedRecord;
  /** Throws MalformedError if the record cannot be decoded. */
  decodeRecord(record: EncodedRecord): R;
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
export interface Marker extends BatchProducer {
  readonly kind: "marker";
  readonly result: "commit" | "abort";
  readonly coordinatorEpoch: number;
}

/** The batch that a plan appends: either records, which commit atomically, or a marker. */
export type BatchToWrite<R> =
  | { readonly kind: "data"; readonly records: readonly R[]; readonly transaction?: BatchProducer }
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

/** Converts a coordinator's batches to and from Kafka's record batch format. */
export class BatchCodec<R> {
  readonly #records: RecordCodec<R>;
  readonly #clock: Clock;
  readonly #crc32c: Crc32c;
  readonly #builder = new BatchBuilder({ bytesMax: Number.MAX_SAFE_INTEGER });

  constructor(records: RecordCodec<R>, ports: { readonly clock: Clock; readonly crc32c: Crc32c }) {
    this.#records = records;
    this.#clock = ports.clock;
    this.#crc32c = ports.crc32c;
  }

  /** Encodes one batch. The leader stamps the base offset when it appends the batch. */
  encode(batch: LogBatch<R>): Uint8Array {
    const crc32c = this.#crc32c;
    const now = this.#clock.wallMs();
    const records =
      batch.kind === "marker"
        ? [encodeMarker(batch)]
        : batch.records.map(({ record }) => this.#records.encodeRecord(record));
    this.#builder.reset();
    for (const record of records) {
      const fits = this.#builder.append(record, now);
      assert(fits, "the batch of one plan must be smaller than 2 GB");
    }
    const bytes = this.#builder.build({ crc32c });
    if (batch.kind === "data" && !batch.isTransactional) return bytes;
    const attributes = transactionalBit | (batch.kind === "marker" ? controlBit : 0);
    viewOf(bytes).setInt16(attributesAtByte, attributes);
    const stamp = { id: batch.producerId, epoch: batch.producerEpoch, baseSequence: -1 };
    sealBatch(bytes, { stamp, crc32c });
    return bytes;
  }

  /** Decodes consecutive batches. It skips keyless records and unknown types of control batch. */
  *decode(bytes: Uint8Array): Generator<LogBatch<R>> {
    for (const batch of iterateBatches(bytes)) {
      const { producerId, producerEpoch, isTransactional, isControl } = batch.header;
      const records: DataBatch<R>["records"][number][] = [];
      for (const view of iterateRecords(recordBytesOf(bytes, batch), batch.header)) {
        const { key, value, offset } = view;
        if (isControl) yield* decodeMarker(view, batch.header);
        else if (key !== null) {
          records.push({ offset, record: this.#records.decodeRecord({ key, value }) });
        }
      }
      if (!isControl) yield { kind: "data", producerId, producerEpoch, isTransactional, records };
    }
  }
}

// A marker's key holds a version and a type, and its value a version and the coordinator epoch.

function encodeMarker({ result, coordinatorEpoch }: Marker): EncodedRecord {
  const type = result === "commit" ? 1 : 0;
  return {
    key: new ByteWriter().int16(0).int16(type).written,
    value: new ByteWriter().int16(0).int32(coordinatorEpoch).written,
  };
}

function* decodeMarker(
  record: RecordView,
  { producerId, producerEpoch }: BatchProducer,
): Generator<LogBatch<never>> {
  const { offset, value } = record;
  const result = controlTypeOf(record);
  if (result === "other") return;
  if (value === null) throw new MalformedError(`The marker at offset ${offset} has no value`);
  const reader = new ByteReader(value);
  reader.int16();
  const coordinatorEpoch = reader.int32();
  yield { kind: "marker", offset, producerId, producerEpoch, result, coordinatorEpoch };
}
