import type {
  Acknowledged,
  Expired,
  Failed,
  Listed,
  Read,
  ReadToEnd,
  RecordName,
  Refused,
  Sent,
} from "./history.ts";

export interface RecordPosition {
  readonly partition: number;
  readonly offset: number;
}

/** A range of offsets. `to` is exclusive. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

/** Offsets that a reader skipped. */
export interface Gap extends OffsetRange {
  readonly reader: string;
  readonly partition: number;
}

/** A record that is stored twice although it must be stored at most once. */
export interface Repeated {
  readonly name: RecordName;
  readonly positions: readonly [RecordPosition, RecordPosition];
}

/** The first and last offset that a reader received from a partition. */
export interface Span {
  readonly first: number;
  last: number;
}

/**
 * An index of a history for the checkers. It uses flat arrays, with about 120 bytes per record and
 * nothing per repeated read, so that the history of an hour fits in memory.
 */
export class RunIndex {
  readonly #producers = new Column();
  readonly #sentAtMs = new Column();
  readonly #acknowledgedAtMs = new Column();
  readonly #acknowledgedAt = new PositionColumn();
  readonly #firstPositions = new PositionColumn();
  readonly #namesByPartition = new Map<number, Column>();
  readonly #spans = new Map<string, Span>();
  readonly #expiredEnds = new Map<number, number>();
  readonly #lastListed = new Map<string, number>();
  readonly #definiteFailures = new Set<RecordName>();
  readonly #abandoned = new Set<RecordName>();
  readonly #completeReaders = new Set<string>();
  readonly #gaps: Gap[] = [];
  readonly #onceProducers = new Set<number>();
  readonly #repeated: Repeated[] = [];
  readonly #refused: Refused[] = [];
  #acknowledged = 0;
  #read = 0;
  #duplicated = 0;

  /** The number of acknowledged records. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** The number of distinct records that were read. */
  get read(): number {
    return this.#read;
  }

  /** The number of additional copies of records, caused by retries after lost responses. */
  get duplicated(): number {
    return this.#duplicated;
  }

  /** One more than the highest record name. */
  get nameEnd(): RecordName {
    return this.#producers.length;
  }

  addSent({ name, producer, atMs, once }: Sent): void {
    if (once === true) this.#onceProducers.add(producer);
    this.#producers.set(name, producer);
    this.#sentAtMs.set(name, atMs);
  }

  addAcknowledged({ name, partition, offset, atMs }: Acknowledged): void {
    this.#acknowledged++;
    this.#acknowledgedAtMs.set(name, atMs);
    this.#acknowledgedAt.set(name, { partition, offset });
  }

  addFailed({ name, definite }: Failed): void {
    if (definite === true) this.#definiteFailures.add(name);
    else if (!this.#onceProducers.has(this.producerOf(name) ?? -1)) this.#abandoned.add(name);
  }

  /** Whether a producer without idempotence has given up on a record that may still be stored. */
  isAbandoned(name: RecordName): boolean {
    return this.#abandoned.has(name);
  }

  addRefused(refused: Refused): void {
    this.#refused.push(refused);
  }

  addListed({ reader, partition, offset }: Listed): void {
    this.#lastListed.set(`${reader} ${partition}`, offset);
  }

  addExpired({ partition, offset }: Expired): void {
    this.#expiredEnds.set(partition, Math.max(offset, this.expiredEnd(partition)));
  }

  addReadToEnd({ reader }: ReadToEnd): void {
    this.#completeReaders.add(reader);
  }

  addRead({ reader, partition, offset, name }: Read): void {
    this.#extendSpan({ reader, partition, offset });
    if (!this.wasSent(name) || this.nameAt({ partition, offset }) !== undefined) return;
    this.#namesOf(partition).set(offset, name);
    const first = this.#firstPositions.get(name);
    if (first === undefined) this.#read++;
    else this.#noteRepeated(name, [first, { partition, offset }]);
    if (first !== undefined && (first.partition !== partition || first.offset < offset)) return;
    this.#firstPositions.set(name, { partition, offset });
  }

  wasSent(name: RecordName): boolean {
    return this.#producers.get(name) !== undefined;
  }

  producerOf(name: RecordName): number | undefined {
    return this.#producers.get(name);
  }

  /** Returns the position with which the record was acknowledged. */
  acknowledgedAt(name: RecordName): RecordPosition | undefined {
    return this.#acknowledgedAt.get(name);
  }

  /** Returns the lowest offset of the record, in the partition where it was first read. */
  firstPositionOf(name: RecordName): RecordPosition | undefined {
    return this.#firstPositions.get(name);
  }

  /** Returns the record that was first read at this position. */
  nameAt({ partition, offset }: RecordPosition): RecordName | undefined {
    return this.#namesByPartition.get(partition)?.get(offset);
  }

  /** Returns undefined until the reader has read a record of this partition. */
  spanOf({ reader, partition }: Pick<Read, "reader" | "partition">): Span | undefined {
    return this.#spans.get(`${reader} ${partition}`);
  }

  /** Returns Infinity for a record that was never acknowledged. */
  acknowledgedAtMs(name: RecordName): number {
    return this.#acknowledgedAtMs.get(name) ?? Number.POSITIVE_INFINITY;
  }

  /** Returns -Infinity for a record that was never sent. */
  sentAtMs(name: RecordName): number {
    return this.#sentAtMs.get(name) ?? Number.NEGATIVE_INFINITY;
  }

  get definiteFailures(): ReadonlySet<RecordName> {
    return this.#definiteFailures;
  }

  /** The readers that read everything after the faults. */
  get completeReaders(): ReadonlySet<string> {
    return this.#completeReaders;
  }

  /** The duplicates of records that must be stored at most once. */
  get repeated(): readonly Repeated[] {
    return this.#repeated;
  }

  get refused(): readonly Refused[] {
    return this.#refused;
  }

  get gaps(): readonly Gap[] {
    return this.#gaps;
  }

  /** Returns the offset below which retention may have deleted records. */
  expiredEnd(partition: number): number {
    return this.#expiredEnds.get(partition) ?? 0;
  }

  /** Returns true if retention may have deleted a record that was never read. */
  mayMiss(partition: number): boolean {
    const end = this.expiredEnd(partition);
    for (let offset = 0; offset < end; offset++) {
      if (this.nameAt({ partition, offset }) === undefined) return true;
    }
    return false;
  }

  /** Returns the latest offset that this client previously received for the partition. */
  lastListedOf({ reader, partition }: Listed): number | undefined {
    return this.#lastListed.get(`${reader} ${partition}`);
  }

  /** Returns the partitions from which a record was read. */
  partitions(): Iterable<number> {
    return this.#namesByPartition.keys();
  }

  /** Returns one more than the highest offset that was read. */
  endOf(partition: number): number {
    return this.#namesByPartition.get(partition)?.length ?? 0;
  }

  /** Returns the first offset in the range at which a record was read. */
  firstKnownIn(partition: number, { from, to }: OffsetRange): number | undefined {
    const names = this.#namesByPartition.get(partition);
    for (let offset = from; offset < Math.min(to, names?.length ?? 0); offset++) {
      if (names?.get(offset) !== undefined) return offset;
    }
    return undefined;
  }

  #noteRepeated(name: RecordName, positions: readonly [RecordPosition, RecordPosition]): void {
    this.#duplicated++;
    if (this.#onceProducers.has(this.producerOf(name) ?? -1))
      this.#repeated.push({ name, positions });
  }

  #extendSpan({ reader, partition, offset }: Omit<Read, "kind" | "atMs" | "name">): void {
    const span = this.spanOf({ reader, partition });
    if (span === undefined) {
      this.#spans.set(`${reader} ${partition}`, { first: offset, last: offset });
      return;
    }
    const from = span.last + 1;
    if (offset > from) this.#gaps.push({ reader, partition, from, to: offset });
    span.last = offset;
  }

  #namesOf(partition: number): Column {
    let names = this.#namesByPartition.get(partition);
    if (names === undefined) {
      names = new Column();
      this.#namesByPartition.set(partition, names);
    }
    return names;
  }
}

class PositionColumn {
  readonly #partitions = new Column();
  readonly #offsets = new Column();

  get(index: number): RecordPosition | undefined {
    const partition = this.#partitions.get(index);
    const offset = this.#offsets.get(index);
    return partition === undefined || offset === undefined ? undefined : { partition, offset };
  }

  set(index: number, { partition, offset }: RecordPosition): void {
    this.#partitions.set(index, partition);
    this.#offsets.set(index, offset);
  }
}

const absent = -1;

/** A growable array of non-negative numbers. */
class Column {
  #cells = new Float64Array(256).fill(absent);
  #length = 0;

  /** One more than the highest index that was set. */
  get length(): number {
    return this.#length;
  }

  get(index: number): number | undefined {
    const value = this.#cells[index];
    return value === absent ? undefined : value;
  }

  set(index: number, value: number): void {
    if (index >= this.#cells.length) {
      const grown = new Float64Array(2 ** Math.ceil(Math.log2(index + 1))).fill(absent);
      grown.set(this.#cells);
      this.#cells = grown;
    }
    this.#cells[index] = value;
    this.#length = Math.max(this.#length, index + 1);
  }
}
