import { type BackgroundScheduler, backgroundOf, type Failure, isFailure } from "@sordini/base";
import {
  type BatchHeader,
  type KeepQuery,
  KeyReader,
  type KeysQuery,
  type LocatedBatch,
  opaqueBatch,
  type RecordKeys,
  type RecordsQueryResult,
  withKeptRecords,
  withoutProducer,
  withoutRecords,
  withoutTransaction,
} from "@sordini/records";
import { cleaningStepBytes, cleaningStepOffsets, cleaningStepRecords } from "../limits.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { CleaningOptions } from "../types.ts";
import type { KeyMap, RecordRange } from "./key-map.ts";
import {
  type CleaningRules,
  expiryOf,
  hasExpired,
  mergeTombstones,
  noTombstones,
  RetainedRecords,
} from "./retained-records.ts";

/** A batch within the `bytes` of a read. */
export interface FoundBatch extends LocatedBatch {
  readonly bytes: Uint8Array;
}

/** What becomes of a batch: it is copied, dropped, or replaced with these bytes. */
export type CleanedBatch = "unchanged" | "dropped" | Uint8Array;

/** A result that is a promise only if it needs a thread or another time slice. */
export type Pending<T> = T | Promise<T>;

/** All cleaners count as one caller of the RecordInspector. */
const cleanerName = "cleaner";

/** Inspection errors that are a property of the batch, so that a retry cannot succeed. */
const permanentErrors: ReadonlySet<string> = new Set(["INVALID_RECORD", "MESSAGE_TOO_LARGE"]);

/**
 * The work of a pass on single batches. It reuses its arrays, so each call must have finished
 * before the next one.
 *
 * It also resolves transactions: it removes aborted batches, and turns committed ones into plain
 * batches (docs/design/compaction.md#markers). Each batch is decided on its own, so no transaction
 * state has to carry over from one segment or pass to the next.
 */
export class BatchCleaner {
  readonly #ports: StoragePorts;
  readonly #options: CleaningOptions;
  readonly #stopPass: () => void;
  readonly #background: BackgroundScheduler;
  readonly #keyReader: KeyReader;
  readonly #isKept = new Uint8Array(cleaningStepOffsets);
  /** The tombstones and markers that the cleaned batches keep. */
  tombstones = noTombstones;

  constructor(ports: StoragePorts, options: CleaningOptions, stopPass: () => void) {
    this.#ports = ports;
    this.#options = options;
    this.#stopPass = stopPass;
    this.#background = backgroundOf(ports);
    this.#keyReader = new KeyReader(options.secret);
  }

  /** Adds the batch's committed keys to the map. Returns false once the map takes no more. */
  addKeys(found: FoundBatch, latest: KeyMap): Pending<boolean> {
    const { header } = found;
    if (header.isControl || header.recordCount === 0 || this.#isAborted(header)) return true;
    return whenReady(
      this.#keysOf(found),
      (keys) => keys === null || this.#inSteps(header, (range) => latest.add(keys, range)),
    );
  }

  /** Decides what the cleaned segment holds in place of the batch. */
  clean(found: FoundBatch, rules: CleaningRules): Pending<CleanedBatch> {
    // The rest of the last segment waits for a later pass. It may even be in an open transaction.
    if (found.header.baseOffset >= rules.end) return "unchanged";
    return whenReady(this.#compact(found, rules), (kept) => this.#cleanHeader(found, kept));
  }

  #cleanHeader(found: FoundBatch, kept: CleanedBatch): CleanedBatch {
    const { crc32c } = this.#ports;
    const { header } = found;
    if (kept === "dropped" || header.producerId === -1 || header.isControl) return kept;
    // The cleaner may remove the last batches of an expired producer while earlier ones remain. If
    // those kept the producer id, a replica that copies the log would expect an outdated sequence.
    if (!this.#options.producers.has(header.producerId)) {
      return withoutProducer(bytesOf(found, kept), crc32c);
    }
    // The batch is committed or empty by now, so it need not depend on a marker any longer.
    return header.isTransactional ? withoutTransaction(bytesOf(found, kept), crc32c) : kept;
  }

  #compact(found: FoundBatch, rules: CleaningRules): Pending<CleanedBatch> {
    const { header } = found;
    if (header.recordCount === 0) return this.#isNeeded(header) ? "unchanged" : "dropped";
    if (header.isControl) return this.#compactMarker(found, rules);
    if (this.#isAborted(header)) return this.#removeAllRecords(found);
    const count = rules.latest.selectLatestValues(header, this.#isKept);
    if (count === null) return this.#compactByKeys(found, rules);
    return this.#keep(found, { isKept: this.#isKept, count, deleteHorizonMs: null });
  }

  /** Looks up each key of the batch. An unreadable batch keeps its records. */
  #compactByKeys(found: FoundBatch, rules: CleaningRules): Pending<CleanedBatch> {
    const { header } = found;
    return whenReady(this.#keysOf(found), (keys) => {
      if (keys === null) return "unchanged";
      const isKept = keys.count <= this.#isKept.length ? this.#isKept : new Uint8Array(keys.count);
      const retained = new RetainedRecords({ header, keys, isKept }, rules);
      const selecting = this.#inSteps(header, (range) => {
        retained.select(range);
        return true;
      });
      return whenReady(selecting, () => {
        const { deleteHorizonMs, tombstones } = retained.expiry;
        this.tombstones = mergeTombstones(this.tombstones, tombstones);
        return this.#keep(found, { isKept, count: retained.count, deleteHorizonMs });
      });
    });
  }

  /**
   * A marker expires like a tombstone, and is never superseded, because all markers have the same
   * two keys (B53). It stays for as long as it is the last batch of its producer.
   */
  #compactMarker(found: FoundBatch, rules: CleaningRules): Pending<CleanedBatch> {
    const { header } = found;
    if (hasExpired(header, rules)) return this.#isNeeded(header) ? "unchanged" : "dropped";
    const { deleteHorizonMs, tombstones } = expiryOf(header, header.maxTimestamp, rules);
    this.tombstones = mergeTombstones(this.tombstones, tombstones);
    if (deleteHorizonMs === null) return "unchanged";
    return this.#keep(found, { isKept: Uint8Array.of(1), count: 1, deleteHorizonMs });
  }

  #keep(
    found: FoundBatch,
    selection: Omit<KeepQuery, "kind"> & { readonly count: number },
  ): Pending<CleanedBatch> {
    const { count, deleteHorizonMs } = selection;
    const { recordCount } = found.header;
    if (count === recordCount && deleteHorizonMs === null) return "unchanged";
    if (count === 0) return this.#removeAllRecords(found);
    const isKept = selection.isKept.slice(0, recordCount);
    return whenReady(this.#inspect(found, { kind: "keep", isKept, deleteHorizonMs }), (kept) => {
      if (kept === null) return "unchanged";
      return withKeptRecords(found.bytes, found, { crc32c: this.#ports.crc32c, ...kept });
    });
  }

  #removeAllRecords(found: FoundBatch): CleanedBatch {
    if (!this.#isNeeded(found.header)) return "dropped";
    return withoutRecords(found.bytes, found, this.#ports.crc32c);
  }

  #isNeeded(header: BatchHeader): boolean {
    return this.#options.producers.needsBatch(header);
  }

  #isAborted(header: BatchHeader): boolean {
    return header.isTransactional && this.#options.isAborted(header);
  }

  /** Calls `step` for a few records at a time. Returns false as soon as a step does. */
  #inSteps(header: BatchHeader, step: (range: RecordRange) => boolean, from = 0): Pending<boolean> {
    const { baseOffset, recordCount } = header;
    for (let start = from; start < recordCount; start += cleaningStepRecords) {
      if (start > from && this.#background.shouldYield()) {
        return this.#background.nextSlice().then(() => this.#inSteps(header, step, start));
      }
      const end = Math.min(start + cleaningStepRecords, recordCount);
      if (!step({ baseOffset, start, end })) return false;
    }
    return true;
  }

  /** Returns null if the batch is unreadable. */
  #keysOf(found: FoundBatch): Pending<RecordKeys | null> {
    const { compression, sizeBytes } = found.header;
    if (compression === "none" && sizeBytes <= cleaningStepBytes) {
      return this.#keyReader.readBatch(found.bytes, found);
    }
    return this.#inspect(found, { kind: "keys", secret: this.#options.secret });
  }

  /**
   * Returns null if the batch cannot be inspected. A permanently unreadable batch is left alone,
   * since no consumer can read it either. Any other error stops the pass, because a record that the
   * pass overlooked would reappear once a later tombstone for its key is removed.
   */
  #inspect<Q extends KeysQuery | KeepQuery>(
    found: FoundBatch,
    query: Q,
  ): Pending<Exclude<RecordsQueryResult<Q>, Failure> | null> {
    const batch = opaqueBatch(found.bytes, found);
    return whenReady(this.#ports.inspector.inspect(batch, query, cleanerName), (result) => {
      if (!isFailure(result)) return result as Exclude<RecordsQueryResult<Q>, Failure>;
      if (!permanentErrors.has(result.error)) this.#stopPass();
      return null;
    });
  }
}

/** Returns the bytes of a batch that is not dropped. */
export function bytesOf(
  { bytes, position, header }: FoundBatch,
  kept: Exclude<CleanedBatch, "dropped">,
): Uint8Array {
  return kept === "unchanged" ? bytes.subarray(position, position + header.sizeBytes) : kept;
}

/** Calls `next` with the value, synchronously unless it is a promise. */
export function whenReady<T, U>(value: Pending<T>, next: (value: T) => Pending<U>): Pending<U> {
  return value instanceof Promise ? value.then(next) : next(value);
}
