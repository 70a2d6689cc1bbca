import {
  assert,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Offset,
  sequenceAfter,
} from "@sordini/base";
import {
  type BatchHeader,
  codecNumber,
  isCompacted,
  iterateBatches,
  recordsCrcOf,
} from "@sordini/records";
import {
  decodeProducers,
  encodeProducers,
  type LoggedBatch,
  producerBytesMax,
  type ProducerEntry,
  type ProducerSnapshot,
  ProducerTable,
  type ProducerVerdict,
  type Replica,
} from "@sordini/replication";
import type { PartitionLog } from "@sordini/storage";
import type { ActiveProducer } from "../api.ts";
import {
  producerScanBytes,
  producerScanOverheadBytes,
  producersKeptBytes,
  producersForgottenShare,
  producersPerBrokerMax,
  producerTableShareMax,
} from "../limits.ts";

/** The replica whose log it is. What a leader has is all that there is. */
export type HistoryOwner = Pick<Replica, "role" | "highWatermark">;

/**
 * Which batches of idempotent producers one log holds, or held (I27, I28). A function of the log:
 * kept up with every append of leader and follower alike, forgotten at a truncation and after a
 * restart, and then learnt again once an idempotent producer asks: from the snapshot that was kept
 * beside the log, and a scan of what came after it. Snapshots are taken whenever so much has come
 * that a scan of it would be felt, also by who does not know the table yet, and before records are
 * deleted; so small logs that lost none have none, and a broker with thousands of them has nothing
 * to do for this when it starts or stops.
 */
export class ProducerHistory {
  readonly #census: ProducerCensus;
  #table: ProducerTable | null = null;
  /** Counts what makes a scan under way worthless. */
  #generation = 0;
  #learning: Promise<void> | null = null;
  /** What a scan would cost that begins with the last snapshot. */
  #unkeptBytes = 0;
  /** Waits until the log is durable as far as it covers it. */
  #snapshot: ProducerSnapshot | null = null;
  #isStoring = false;
  /** Where the log ended some time ago. */
  #mark: { readonly atMs: Millis; readonly end: Offset } | null = null;

  constructor(census: ProducerCensus) {
    this.#census = census;
  }

  /** Producer ids that are remembered. */
  get size(): number {
    return this.#table?.size ?? 0;
  }

  /** Null: not known before `learn`. */
  get remembered(): ProducerSnapshot | null {
    return this.#table?.snapshot() ?? null;
  }

  /** Those that wrote longest ago first; none while they are not known. */
  get producers(): readonly ActiveProducer[] {
    const entries = this.remembered?.entries ?? [];
    return entries.map(({ producerId, epoch: producerEpoch, batches }) => ({
      ...{ producerId, producerEpoch },
      lastSequence: batches.at(-1)?.lastSequence ?? -1,
    }));
  }

  forgetOldest(count: number): void {
    this.#table?.forgetOldest(count);
  }

  get isKnown(): boolean {
    return this.#table !== null;
  }

  /** So much has come since the last snapshot that it is time for another one. */
  isDue({ config }: Pick<PartitionLog, "config">): boolean {
    const tableBytes = this.size * producerBytesMax;
    const bytes = Math.min(config.segmentBytesMax, producersKeptBytes);
    return this.#unkeptBytes >= Math.max(bytes, tableBytes / producerTableShareMax);
  }

  /**
   * Keeps the table beside the log, if it is time for that. Never ahead of the log: a snapshot
   * waits until everything that it covers is committed, and so is true for ever (I28). Null: there
   * is nothing to store now.
   */
  keep(
    log: PartitionLog,
    { highWatermark }: Pick<HistoryOwner, "highWatermark">,
  ): Promise<void> | null {
    const isFree = this.#snapshot === null && !this.#isStoring;
    if (this.#table !== null && isFree && this.isDue(log)) {
      this.#snapshot = this.#table.snapshot();
      this.#unkeptBytes = 0;
    }
    const snapshot = this.#snapshot;
    if (snapshot === null || highWatermark < snapshot.end) return null;
    this.#snapshot = null;
    this.#isStoring = true;
    return log.storeSnapshot(snapshot.end, encodeProducers(snapshot)).finally(() => {
      this.#isStoring = false;
    });
  }

  /**
   * Keeps who wrote below `start`, of which the log will not tell any more: a retry may still come
   * (I27). True: it may start there now. False: it was cut meanwhile.
   */
  async keepBelow(
    start: Offset,
    log: PartitionLog,
    { role, highWatermark }: HistoryOwner,
  ): Promise<boolean> {
    const generation = this.#generation;
    const kept = await log.loadSnapshot({ ahead: role !== "leader" });
    if (this.#generation !== generation) return false; // the high watermark may be beyond its end
    if (kept === null || kept.end < start) {
      const range = { role, end: () => highWatermark };
      const snapshot = await this.#scan(log, range, (table) => table.snapshot());
      const isEmpty = snapshot === null || snapshot.entries.length === 0;
      if (!isEmpty) await log.storeSnapshot(snapshot.end, encodeProducers(snapshot));
    }
    return this.#generation === generation;
  }

  /**
   * Who wrote what is committed, which is what a truncation may leave. Null: not known before
   * `learn`, or the log was cut meanwhile.
   */
  async committed(
    log: PartitionLog,
    { role, highWatermark }: HistoryOwner,
  ): Promise<readonly ProducerEntry[] | null> {
    const known = this.remembered?.entries ?? null;
    if (known === null || known.every(({ end }) => end <= highWatermark)) return known;
    return this.#scan(log, { role, end: () => highWatermark }, (table) => table.snapshot().entries);
  }

  /** Nobody ever wrote to the log, so all is known from here on. */
  startEmpty(): void {
    this.forget();
    this.#table = new ProducerTable();
  }

  forget(): void {
    const forgotten = this.size;
    this.#generation += 1;
    this.#table = null;
    this.#mark = null;
    this.#snapshot = null;
    this.#census.changed(this, -forgotten);
  }

  /** Null: not known before a `scan`. Asked only for batches with a producer id. */
  check(batch: BatchHeader): ProducerVerdict | Failure | null {
    return this.#table === null ? null : this.#table.check(producerBatch(batch));
  }

  /** To be called for each batch appended, in order; its header may name another base offset. */
  appended(batch: BatchHeader, baseOffset: Offset): void {
    this.#unkeptBytes += batch.sizeBytes + producerScanOverheadBytes;
    if (this.#table === null) return;
    const before = this.#table.size;
    this.#table.replay(producerBatch(batch, baseOffset));
    this.#census.changed(this, this.#table.size - before);
  }

  /**
   * For the leader, now and then: forgets who has written nothing here for one to two times
   * `idleMsMax` by this clock, which is monotonic. What the records are dated does not matter, and
   * who wrote before the broker started counts as heard of since (I30).
   */
  forgetIdle({ now, idleMsMax }: { readonly now: Millis; readonly idleMsMax: Millis }): void {
    const table = this.#table;
    if (table === null) return;
    if (this.#mark !== null && now - this.#mark.atMs < idleMsMax) return;
    const before = table.size;
    if (this.#mark !== null) table.forgetBelow(this.#mark.end);
    // A cleaner may take their last batches now, and leave earlier ones for a scan to believe.
    if (table.size < before) this.#unkeptBytes = Number.POSITIVE_INFINITY;
    this.#mark = { atMs: now, end: table.end };
    this.#census.changed(this, table.size - before);
  }

  /** Resolves when the table is known, or cannot be for now; appends may go on meanwhile. */
  learn(log: PartitionLog, { role }: Pick<HistoryOwner, "role">): Promise<void> {
    if (this.#table !== null) return Promise.resolve();
    this.#learning ??= this.#learn(log, role).finally(() => {
      this.#learning = null;
    });
    return this.#learning;
  }

  async #learn(log: PartitionLog, role: HistoryOwner["role"]): Promise<void> {
    await this.#scan(log, { role, end: () => log.logEnd }, (table) => {
      this.#table = table;
      this.#census.changed(this, table.size);
    });
  }

  /**
   * What the log says below `end`, for `take` in the very moment in which nothing of it is missing.
   * Null: the log was cut meanwhile, or it began anew and is shorter yet than what its leader has
   * said of deleted records.
   */
  async #scan<T>(
    log: PartitionLog,
    { role, end }: { readonly role: HistoryOwner["role"]; readonly end: () => Offset },
    take: (table: ProducerTable) => T,
  ): Promise<T | null> {
    const generation = this.#generation;
    let table = new ProducerTable();
    let offset: Offset = -1;
    for (;;) {
      if (offset < log.logStart) {
        // At first, and where a deletion overtook the scan: what it took is in a later snapshot.
        this.#unkeptBytes = 0;
        const kept = await log.loadSnapshot({ ahead: role !== "leader" });
        if (this.#generation !== generation || (kept?.end ?? 0) > log.logEnd) return null;
        const snapshot = kept === null ? null : decodeProducers(kept.content, kept.end);
        table = new ProducerTable(snapshot ?? undefined);
        offset = snapshot?.end ?? log.logStart;
        continue;
      }
      if (offset >= end()) return take(table);
      // `end` may lie in a cleaner's hole. The batch behind that is committed, and is taken too.
      const read = log.read({ offset, bytesMax: producerScanBytes, end: log.logEnd });
      const { runs, nextOffset } = read instanceof Promise ? await read : read;
      if (this.#generation !== generation) return null;
      if (offset < log.logStart) continue;
      assert(nextOffset > offset, `the log has nothing at ${offset}, below its end`);
      for (const run of runs) {
        for (const { header } of iterateBatches(run)) {
          if (offset >= end()) return take(table);
          table.replay(producerBatch(header));
          this.#unkeptBytes += header.sizeBytes + producerScanOverheadBytes;
          offset = header.nextOffset;
        }
      }
    }
  }
}

/** Of no batch that comes in: what a cleaner has left of one cannot be compared with its retry. */
const compactedCodec = -1;

function producerBatch(header: BatchHeader, baseOffset = header.baseOffset): LoggedBatch {
  const { producerId, producerEpoch, baseSequence, lastOffsetDelta, compression } = header;
  return {
    producerId,
    producerEpoch,
    baseSequence,
    lastOffsetDelta,
    baseOffset,
    codec: isCompacted(header) ? compactedCodec : codecNumber(compression),
    recordsCrc: producerId === -1 ? 0 : recordsCrcOf(header),
  };
}

/**
 * Bounds the producer ids that all partitions of a broker remember, since anybody can make them up.
 * Whoever has most forgets: a partition that is flooded costs the others nothing, and of its own
 * producers those are forgotten that wrote longest ago. Who was forgotten goes on as after the time
 * by which Kafka forgets producers: only a retry of what it sent before that is not noticed.
 */
export class ProducerCensus {
  readonly #max: number;
  /** Those that remember somebody. */
  readonly #histories = new Set<ProducerHistory>();
  #count = 0;

  constructor(max: number = producersPerBrokerMax) {
    this.#max = max;
  }

  get count(): number {
    return this.#count;
  }

  /** A history remembers so many more, or fewer. */
  changed(history: ProducerHistory, by: number): void {
    if (by === 0) return;
    this.#count += by;
    if (history.size > 0) this.#histories.add(history);
    else this.#histories.delete(history);
    while (this.#count > this.#max) this.#forgetSome();
  }

  #forgetSome(): void {
    let largest: ProducerHistory | null = null;
    for (const history of this.#histories) {
      if (largest === null || history.size > largest.size) largest = history;
    }
    assert(largest !== null, "somebody remembers too much");
    // Many at a time, since to find the largest means to look at all.
    const count = Math.min(largest.size, Math.ceil(this.#max * producersForgottenShare));
    largest.forgetOldest(count);
    this.#count -= count;
  }
}

/** How the batches of one produced run stand to what the log holds. */
export type RunVerdict = { readonly kind: "append" } | DuplicateRun;

/** The log holds all of them, in a row. */
export interface DuplicateRun {
  readonly kind: "duplicate";
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
}

/**
 * Checks a run of one idempotent producer against the history; null when that is not known. A run
 * is taken whole or not at all (I23), and the table learns of a batch only by its append, so the
 * run itself must go on without a gap after its first batch.
 *
 * A run is answered with one offset, from which its producer counts on. So a retry that was put
 * together in another way than the first time, with batches that are new or stand elsewhere, is
 * refused with DUPLICATE_SEQUENCE_NUMBER: batch by batch each gets its own answer.
 */
export function judgeRun(
  history: ProducerHistory,
  batches: readonly BatchHeader[],
): RunVerdict | Failure | null {
  let verdict: RunVerdict | null = null;
  for (const [i, batch] of batches.entries()) {
    const previous = batches[i - 1];
    if (previous !== undefined && !follows(previous, batch)) {
      const what = "batches of one produced run must follow each other in one producer's sequence";
      return failure("INVALID_RECORD", what);
    }
    if (verdict?.kind === "append") continue; // after a batch that is new, so are all
    const checked = history.check(batch);
    if (checked === null) return null;
    if (verdict === null) {
      if (isFailure<ProducerVerdict>(checked)) return checked;
      verdict = checked;
      continue;
    }
    const isNext = !isFailure<ProducerVerdict>(checked) && checked.kind === "duplicate";
    if (!isNext || checked.baseOffset !== verdict.nextOffset) return notInOneRow(batch);
    verdict = { ...verdict, nextOffset: checked.nextOffset };
  }
  return verdict;
}

function notInOneRow({ producerId, baseSequence }: BatchHeader): Failure {
  const what = `producer ${producerId} sent batches that are stored with others that are not`;
  const cure = "nothing was appended: send each batch by itself";
  const where = `or not in a row, from sequence ${baseSequence} on`;
  return failure("DUPLICATE_SEQUENCE_NUMBER", `${what}, ${where}; ${cure}`);
}

function follows(previous: BatchHeader, batch: BatchHeader): boolean {
  return (
    batch.producerId === previous.producerId &&
    batch.producerEpoch === previous.producerEpoch &&
    batch.baseSequence === sequenceAfter(previous.baseSequence, previous.lastOffsetDelta + 1)
  );
}
