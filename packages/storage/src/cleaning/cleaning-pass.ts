import { type Epoch, type Failure, isFailure, type Offset } from "@sordini/base";
import {
  type BatchHeader,
  deleteHorizonOf,
  type RecordsQueryResult,
  opaqueBatch,
  withoutRecords,
  iterateBatches,
  type KeepQuery,
  type KeysQuery,
  type LocatedBatch,
  type RecordKeys,
  recordKinds,
  withKeptRecords,
  withoutProducer,
  withoutTransaction,
} from "@sordini/records";
import type { SegmentState } from "../journal/log-state.ts";
import { cleaningReadBytes, segmentOffsetsLimit } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type {
  CleaningOptions,
  CleaningReport,
  DirtyPart,
  LogConfig,
  PartitionLog,
} from "../types.ts";
import { type CleanedSegment, groupedSegments } from "./dirty-part.ts";
import { isFiller } from "./fillers.ts";
import { KeyMap } from "./key-map.ts";
import { checkFreeSpace, SegmentWriter, type WrittenSegment } from "./segment-writer.ts";
import {
  type CleaningRules,
  expiryOf,
  hasExpired,
  mergeTombstones,
  noTombstones,
  retainedRecordsOf,
} from "./retained-records.ts";

/** The properties of a segment that a pass uses. */
export type PassSegment = CleanedSegment & Pick<SegmentState, "generation">;

/** The cleaner's view of a log. */
export interface CleanedLog<Segment extends PassSegment> extends Pick<PartitionLog, "read"> {
  readonly config: LogConfig;
  readonly logStart: Offset;
  /** False once the log must not be changed, for example because its disk has failed. */
  readonly online: boolean;
  readonly segments: readonly Segment[];
  readonly path: string;
  pathOf(segment: Pick<SegmentState, "baseOffset" | "generation">): string;
  /**
   * Atomically replaces `sources` with the synced segment `cleaned`, using one journal entry.
   * Returns false if the sources are no longer part of the log. If it rejects, the entry may be
   * durable.
   */
  replace(sources: readonly Segment[], cleaned: WrittenSegment): Promise<boolean>;
}

/** All cleaners count as one caller of the RecordInspector. */
const cleanerName = "cleaner";

/** Inspection errors that are a property of the batch, so that a retry cannot succeed. */
const permanentErrors: ReadonlySet<string> = new Set(["INVALID_RECORD", "MESSAGE_TOO_LARGE"]);

interface FoundBatch {
  readonly bytes: Uint8Array;
  readonly batch: LocatedBatch;
}

/**
 * One compaction pass over a log. It first reads the dirty part to find the latest offset of each
 * key, until the key map is full. It then rewrites the log up to that point without the superseded
 * records. Each group of segments is swapped in atomically, so a pass may safely stop at any time.
 *
 * A pass also resolves transactions: it removes aborted batches, and turns committed ones into
 * plain batches (docs/adr/0040). Each batch is decided on its own, so no transaction state has to
 * carry over from one group or pass to the next.
 */
export class CleaningPass<Segment extends PassSegment> {
  readonly #ports: StoragePorts;
  readonly #log: CleanedLog<Segment>;
  readonly #options: CleaningOptions;
  #isStopped = false;
  /** Ends the current wait for `pace`. */
  #interrupt: (() => void) | undefined;
  #readBytes = 0;
  #writtenBytes = 0;
  #removedBytes = 0;
  #tombstones = noTombstones;

  constructor(ports: StoragePorts, log: CleanedLog<Segment>, options: CleaningOptions) {
    this.#ports = ports;
    this.#log = log;
    this.#options = options;
  }

  /** Makes `run` resolve soon. The pass finishes a swap that has begun, but starts no other. */
  stop(): void {
    this.#isStopped = true;
    this.#interrupt?.();
  }

  /** Resolves to null if the pass was stopped. Rejects with FileError or LogCorruptError. */
  async run(part: DirtyPart): Promise<CleaningReport | null> {
    const { mapBytesMax: bytesMax, tombstoneRemovalEnd } = this.#options;
    // This is read now, because compaction may be turned off while the keys are being read.
    const deleteRetentionMs = this.#log.config.compaction?.deleteRetentionMs ?? 0;
    const latest = new KeyMap({ base: part.from, keysMax: part.to - part.from, bytesMax });
    const end = await this.#buildKeyMap(latest, part);
    const nowMs = this.#ports.clock.wallMs();
    const rules = { latest, end, tombstoneRemovalEnd, nowMs, deleteRetentionMs };
    const { segmentBytesMax } = this.#log.config;
    const limits = { end, bytesMax: segmentBytesMax, offsetsMax: segmentOffsetsLimit };
    const groups = this.#isStopped ? [] : groupedSegments(this.#log.segments, limits);
    for (const group of groups) {
      const next = this.#log.segments[this.#log.segments.indexOf(group.at(-1) as Segment) + 1];
      if (next === undefined) this.#isStopped = true;
      else await this.#clean(group, { to: next.baseOffset, rules });
      if (this.#isStopped) break;
    }
    if (this.#isStopped) return null;
    const [readBytes, writtenBytes] = [this.#readBytes, this.#writtenBytes];
    return {
      end,
      readBytes,
      writtenBytes,
      removedBytes: this.#removedBytes,
      keyCount: latest.size,
      mapBytes: latest.sizeBytes,
      tombstones: this.#tombstones,
    };
  }

  /** Builds the key map, and returns the offset below which it contains every dirty key. */
  async #buildKeyMap(latest: KeyMap, { from, to }: DirtyPart): Promise<Offset> {
    const end = Math.min(to, this.#options.repairEnd ?? to);
    for await (const found of this.#batches(from, to)) {
      const { header } = found.batch;
      if (header.isControl || header.recordCount === 0 || this.#isAborted(header)) continue;
      const keys = await this.#keysOf(found);
      for (let i = 0; i < (keys?.count ?? 0); i++) {
        const offset = header.baseOffset + (keys?.offsetDeltas[i] as number);
        if (offset >= end) return end;
        const isDirty = offset >= from && keys?.kinds[i] !== recordKinds.keyless;
        if (isDirty && !latest.put(keys as RecordKeys, i, offset)) return offset;
      }
    }
    return end;
  }

  async #clean(
    group: readonly Segment[],
    { to, rules }: { readonly to: Offset; readonly rules: CleaningRules },
  ): Promise<void> {
    const [{ baseOffset, createdMs }] = group as readonly [Segment];
    const generation = Math.max(...group.map((segment) => segment.generation)) + 1;
    const path = this.#log.pathOf({ baseOffset, generation });
    const segment = { path, baseOffset, createdMs, generation };
    await checkFreeSpace(this.#ports.files, { path: this.#log.path, sizeBytes: sizeOf(group) });
    const writer = await SegmentWriter.begin(this.#ports, segment);
    let mayBeInJournal = false;
    try {
      const hasChanged = await this.#write(writer, { from: baseOffset, to, rules });
      const isSame = !hasChanged && group.length === 1 && writer.sizeBytes === sizeOf(group);
      if (this.#isStopped || isSame) return;
      await writer.finish();
      if (!this.#log.online) return this.stop();
      // After an error, only recovery can tell whether the journal refers to the new file, which
      // may then be the only copy of its records (simulator seed 1353). If the journal does not
      // refer to it, recovery removes it.
      mayBeInJournal = true;
      this.#removedBytes += sizeOf(group) - writer.state.sizeBytes;
      if (await this.#log.replace(group, writer.state)) return;
      mayBeInJournal = false;
      this.#isStopped = true;
    } finally {
      if (!mayBeInJournal) await writer.discard();
    }
  }

  /** Writes the retained records, and returns true if they differ from the source. */
  async #write(
    writer: SegmentWriter,
    { from, to, rules }: { from: Offset; to: Offset; rules: CleaningRules },
  ): Promise<boolean> {
    let hasChanged = false;
    let dropped: FoundBatch | null = null;
    for await (const found of this.#batches(from, to)) {
      // A follower derives epoch boundaries from the batches, so no filler spans two epochs (I21).
      const { leaderEpoch } = found.batch.header;
      if (dropped !== null && dropped.batch.header.leaderEpoch !== leaderEpoch) {
        await writer.fillTo(endOf(dropped));
      }
      const kept = await this.#cleanBatch(found, rules);
      dropped = kept === null ? found : null;
      hasChanged ||= kept?.buffer !== found.bytes.buffer && !isFiller(bytesOf(found));
      if (kept === null) {
        const { header } = found.batch;
        if (deleteHorizonOf(header) !== null) writer.deleteHorizonEnd = header.nextOffset;
        continue;
      }
      await writer.add(kept);
      await this.#throttle(kept.length);
    }
    // A segment must end exactly where the next one begins (see LogState).
    if (dropped !== null) await writer.fillTo(endOf(dropped));
    this.#writtenBytes += writer.sizeBytes;
    return hasChanged;
  }

  /** Returns the batch as the cleaned segment holds it, or null to drop it. */
  async #cleanBatch(found: FoundBatch, rules: CleaningRules): Promise<Uint8Array | null> {
    const { crc32c } = this.#ports;
    const { header } = found.batch;
    // The rest of the last segment waits for a later pass. It may even be in an open transaction.
    if (header.baseOffset >= rules.end) return bytesOf(found);
    const kept = await this.#compactBatch(found, rules);
    if (kept === null || header.producerId === -1 || header.isControl) return kept;
    // The cleaner may remove the last batches of an expired producer while earlier ones remain. If
    // those kept the producer id, a replica that copies the log would expect an outdated sequence.
    if (!this.#options.producers.has(header.producerId)) return withoutProducer(kept, crc32c);
    // The batch is committed or empty by now, so it need not depend on a marker any longer.
    return header.isTransactional ? withoutTransaction(kept, crc32c) : kept;
  }

  /** Returns the compacted batch, or null to drop it. An unreadable batch keeps its records. */
  async #compactBatch(found: FoundBatch, rules: CleaningRules): Promise<Uint8Array | null> {
    const { header } = found.batch;
    if (header.recordCount === 0) return this.#isNeeded(header) ? bytesOf(found) : null;
    if (header.isControl) return this.#compactMarker(found, rules);
    if (this.#isAborted(header)) return this.#removeAllRecords(found);
    const keys = await this.#keysOf(found);
    if (keys === null) return bytesOf(found);
    const { isKept, count, deleteHorizonMs, tombstones } = retainedRecordsOf(header, keys, rules);
    this.#tombstones = mergeTombstones(this.#tombstones, tombstones);
    if (count === keys.count && deleteHorizonMs === null) return bytesOf(found);
    if (count === 0) return this.#removeAllRecords(found);
    return this.#rewrite(found, { kind: "keep", isKept, deleteHorizonMs });
  }

  /**
   * A marker expires like a tombstone, and is never superseded, because all markers have the same
   * two keys (B53). It stays for as long as it is the last batch of its producer.
   */
  async #compactMarker(found: FoundBatch, rules: CleaningRules): Promise<Uint8Array | null> {
    const { header } = found.batch;
    if (hasExpired(header, rules)) return this.#isNeeded(header) ? bytesOf(found) : null;
    const { deleteHorizonMs, tombstones } = expiryOf(header, header.maxTimestamp, rules);
    this.#tombstones = mergeTombstones(this.#tombstones, tombstones);
    if (deleteHorizonMs === null) return bytesOf(found);
    return this.#rewrite(found, { kind: "keep", isKept: Uint8Array.of(1), deleteHorizonMs });
  }

  #removeAllRecords({ bytes, batch }: FoundBatch): Uint8Array | null {
    return this.#isNeeded(batch.header) ? withoutRecords(bytes, batch, this.#ports.crc32c) : null;
  }

  async #rewrite(found: FoundBatch, query: KeepQuery): Promise<Uint8Array> {
    const kept = await this.#inspect(found, query);
    if (kept === null) return bytesOf(found);
    return withKeptRecords(found.bytes, found.batch, { ...kept, crc32c: this.#ports.crc32c });
  }

  #isNeeded(header: BatchHeader): boolean {
    return this.#options.producers.needsBatch(header);
  }

  #isAborted(header: BatchHeader): boolean {
    return header.isTransactional && this.#options.isAborted(header);
  }

  #keysOf(found: FoundBatch): Promise<RecordKeys | null> {
    return this.#inspect(found, { kind: "keys", secret: this.#options.secret });
  }

  /**
   * Returns null if the batch cannot be inspected. A permanently unreadable batch is left alone,
   * since no consumer can read it either. Any other error stops the pass, because a record that the
   * pass overlooked would reappear once a later tombstone for its key is removed.
   */
  async #inspect<Q extends KeysQuery | KeepQuery>(
    { bytes, batch }: FoundBatch,
    query: Q,
  ): Promise<Exclude<RecordsQueryResult<Q>, Failure> | null> {
    const pending = this.#ports.inspector.inspect(opaqueBatch(bytes, batch), query, cleanerName);
    const result = pending instanceof Promise ? await pending : pending;
    if (!isFailure(result)) return result as Exclude<RecordsQueryResult<Q>, Failure>;
    this.#isStopped ||= !permanentErrors.has(result.error);
    return null;
  }

  /** Waits until the rate limit allows `bytes` more, or until the pass is stopped. */
  async #throttle(bytes: number): Promise<void> {
    if (this.#isStopped) return;
    const mayContinue = await new Promise<boolean>((resolve, reject) => {
      this.#interrupt = () => resolve(false);
      this.#options.pace(bytes).then(resolve, reject);
    });
    if (!mayContinue || !this.#log.online) this.#isStopped = true;
  }

  /**
   * Yields the batches in a range. It ends early if the pass is stopped or the range is deleted.
   */
  async *#batches(from: Offset, to: Offset): AsyncGenerator<FoundBatch, void> {
    const log = this.#log;
    for (let offset = from; !this.#isStopped; ) {
      offset = Math.max(offset, log.logStart); // The log start may advance at any time.
      if (offset >= to) return;
      await yieldToEventLoop(this.#ports.timers);
      await this.#throttle(cleaningReadBytes);
      if (offset < log.logStart) this.stop();
      if (this.#isStopped) return;
      const read = await log.read({ offset, bytesMax: cleaningReadBytes, end: to });
      const { recordSets, nextOffset, sizeBytes } = read;
      this.#readBytes += sizeBytes;
      if (nextOffset <= offset || (await this.#options.loadAborted?.(offset, read)) === false) {
        this.#isStopped = true;
        return;
      }
      for (const bytes of recordSets) {
        for (const batch of iterateBatches(bytes)) yield { bytes, batch };
      }
      offset = nextOffset;
    }
  }
}

function bytesOf({ bytes, batch: { position, header } }: FoundBatch): Uint8Array {
  return bytes.subarray(position, position + header.sizeBytes);
}

function endOf({ batch: { header } }: FoundBatch): { offset: Offset; epoch: Epoch } {
  return { offset: header.nextOffset, epoch: header.leaderEpoch };
}

function sizeOf(segments: readonly PassSegment[]): number {
  return segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
