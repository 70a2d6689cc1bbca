import { type Failure, isFailure, type Offset } from "@sordini/base";
import {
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
} from "@sordini/records";
import type { SegmentState } from "../journal/log-state.ts";
import { cleaningReadBytes, cleaningRoomBytesMin, segmentOffsetsLimit } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type {
  CleaningOptions,
  CleaningReport,
  DirtyPart,
  LogConfig,
  PartitionLog,
} from "../types.ts";
import { type CleanedSegment, groupedSegments } from "./dirty-part.ts";
import { KeyMap } from "./key-map.ts";
import { SegmentWriter } from "./segment-writer.ts";
import { type CleaningRules, mergeTombstones, noTombstones, survivorsOf } from "./survivors.ts";

/** A segment as a pass sees it. */
export type PassedSegment = CleanedSegment & Pick<SegmentState, "generation">;

/** A log as far as a cleaner works on it. */
export interface CleanedLog<Segment extends PassedSegment> extends Pick<PartitionLog, "read"> {
  readonly config: LogConfig;
  readonly logStart: Offset;
  /** False once the log may not be changed any more, for example because its disk has failed. */
  readonly online: boolean;
  readonly segments: readonly Segment[];
  readonly path: string;
  pathOf(segment: Pick<SegmentState, "baseOffset" | "generation">): string;
  /**
   * Puts `made`, whose content is on the device, in the place of its sources, by one entry of the
   * journal. False: they are not the log's any more. When it rejects, the entry may be durable.
   */
  replace(sources: readonly Segment[], made: SegmentState): Promise<boolean>;
}

/** The inspector's name for all cleaners: they are one caller. */
const cleanerName = "cleaner";

/** What is wrong with a batch and will be so tomorrow: an earlier version took it. */
const lastingFaults: ReadonlySet<string> = new Set(["INVALID_RECORD", "MESSAGE_TOO_LARGE"]);

interface FoundBatch {
  readonly bytes: Uint8Array;
  readonly batch: LocatedBatch;
}

/**
 * One pass over a log: first the dirty part is read for the last place of each of its keys, as far
 * as the map has room, then everything up to there is written anew without the records that have a
 * later one. Each group of segments becomes true by itself: a pass that ends early has done a part,
 * and nothing is wrong.
 */
export class CleaningPass<Segment extends PassedSegment> {
  readonly #ports: StoragePorts;
  readonly #log: CleanedLog<Segment>;
  readonly #options: CleaningOptions;
  #isStopped = false;
  /** Ends the current wait for `pace`. */
  #interrupt: (() => void) | undefined;
  #readBytes = 0;
  #writtenBytes = 0;
  #tombstones = noTombstones;

  constructor(ports: StoragePorts, log: CleanedLog<Segment>, options: CleaningOptions) {
    this.#ports = ports;
    this.#log = log;
    this.#options = options;
  }

  /** Makes `run` resolve soon: the pass finishes a swap that it has begun, and begins no other. */
  stop(): void {
    this.#isStopped = true;
    this.#interrupt?.();
  }

  /** Resolves to null if the pass was stopped. Rejects with FileError or LogDamagedError. */
  async run(part: DirtyPart): Promise<CleaningReport | null> {
    const { mapBytesMax: bytesMax, tombstoneRemovalEnd } = this.#options;
    // Now: once the keys are read, the topic may be compacted no more.
    const deleteRetentionMs = this.#log.config.compaction?.deleteRetentionMs ?? 0;
    const latest = new KeyMap({ base: part.from, keysMax: part.to - part.from, bytesMax });
    const end = await this.#fill(latest, part);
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
      keyCount: latest.size,
      mapBytes: latest.sizeBytes,
      tombstones: this.#tombstones,
    };
  }

  /** Up to where the map knows all keys. */
  async #fill(latest: KeyMap, { from, to }: DirtyPart): Promise<Offset> {
    for await (const found of this.#batches(from, to)) {
      const { header } = found.batch;
      if (header.isControl || header.recordCount === 0) continue;
      const keys = await this.#keysOf(found);
      for (let i = 0; i < (keys?.count ?? 0); i++) {
        const offset = header.baseOffset + (keys?.offsetDeltas[i] as number);
        const isAsked = offset >= from && keys?.kinds[i] !== recordKinds.keyless;
        if (isAsked && !latest.put(keys as RecordKeys, i, offset)) return offset;
      }
    }
    return to;
  }

  async #clean(
    group: readonly Segment[],
    { to, rules }: { readonly to: Offset; readonly rules: CleaningRules },
  ): Promise<void> {
    const [{ baseOffset, createdMs }] = group as readonly [Segment];
    const generation = Math.max(...group.map((segment) => segment.generation)) + 1;
    const path = this.#log.pathOf({ baseOffset, generation });
    const segment = { path, baseOffset, createdMs, generation };
    await this.#checkRoom(group);
    const writer = await SegmentWriter.begin(this.#ports.files, segment);
    let mayBeInJournal = false;
    try {
      const hasChanged = await this.#write(writer, { from: baseOffset, to, rules });
      if (this.#isStopped || (!hasChanged && group.length === 1)) return;
      await writer.finish();
      if (!this.#log.online) return this.stop();
      // After an error only recovery knows whether the journal names the file, which may then be
      // the only copy of its records (seed 1353). If it does not, recovery removes it.
      mayBeInJournal = true;
      if (await this.#log.replace(group, writer.state)) return;
      mayBeInJournal = false;
      this.#isStopped = true;
    } finally {
      if (!mayBeInJournal) await writer.discard();
    }
  }

  /** Both are there for a moment: what is made, and what it is made of. */
  async #checkRoom(group: readonly Segment[]): Promise<void> {
    const wanted = group.reduce((sum, { sizeBytes }) => sum + sizeBytes, cleaningRoomBytesMin);
    const free = await this.#ports.files.freeBytes(this.#log.path);
    if (free >= wanted) return;
    throw new FileError("ENOSPC", `${this.#log.path}: to clean it takes ${wanted} free bytes`);
  }

  /** Whether it differs from what was there. */
  async #write(
    writer: SegmentWriter,
    { from, to, rules }: { from: Offset; to: Offset; rules: CleaningRules },
  ): Promise<boolean> {
    const { crc32c } = this.#ports;
    let hasChanged = false;
    let dropped: FoundBatch | null = null;
    const add = async (bytes: Uint8Array): Promise<void> => {
      await writer.add(bytes);
      this.#writtenBytes += bytes.length;
      await this.#throttle(bytes.length);
    };
    for await (const found of this.#batches(from, to)) {
      // Who copies the log learns from its batches alone where each epoch ended (I21).
      const { leaderEpoch } = found.batch.header;
      if (dropped !== null && dropped.batch.header.leaderEpoch !== leaderEpoch) {
        await add(withoutRecords(dropped.bytes, dropped.batch, crc32c));
      }
      const kept = this.#withoutExpiredProducer(await this.#keptOf(found, rules), found);
      dropped = kept === null ? found : null;
      hasChanged ||= kept?.buffer !== found.bytes.buffer;
      if (kept !== null) await add(kept);
    }
    // The next segment begins where this one ends (see LogState).
    if (dropped !== null) await add(withoutRecords(dropped.bytes, dropped.batch, crc32c));
    return hasChanged;
  }

  /**
   * The last batches of an expired producer may be removed while earlier ones remain. If those kept
   * the producer id, a replica that copies the log would expect a sequence number that is long
   * past.
   */
  #withoutExpiredProducer(kept: Uint8Array | null, { batch }: FoundBatch): Uint8Array | null {
    const { producerId, isTransactional } = batch.header;
    if (kept === null || producerId === -1 || isTransactional) return kept;
    if (this.#options.producers.has(producerId)) return kept;
    return withoutProducer(kept, this.#ports.crc32c);
  }

  /** What is left of a batch; null: nothing. One that cannot be looked into stays as it is. */
  async #keptOf(found: FoundBatch, rules: CleaningRules): Promise<Uint8Array | null> {
    const { bytes, batch } = found;
    const { header, position } = batch;
    const { crc32c } = this.#ports;
    const whole = bytes.subarray(position, position + header.sizeBytes);
    const isKnown = this.#options.producers.needsBatch(header);
    if (header.isControl) return whole;
    if (header.recordCount === 0) return isKnown ? whole : null;
    const keys = await this.#keysOf(found);
    if (keys === null) return whole;
    const { isKept, count, deleteHorizonMs, tombstones } = survivorsOf(header, keys, rules);
    this.#tombstones = mergeTombstones(this.#tombstones, tombstones);
    if (count === keys.count && deleteHorizonMs === null) return whole;
    if (count === 0) return isKnown ? withoutRecords(bytes, batch, crc32c) : null;
    const question = { kind: "keep", isKept, deleteHorizonMs } as const;
    const kept = await this.#ask(found, question);
    return kept === null ? whole : withKeptRecords(bytes, batch, { ...kept, crc32c });
  }

  #keysOf(found: FoundBatch): Promise<RecordKeys | null> {
    return this.#ask(found, { kind: "keys", secret: this.#options.secret });
  }

  /**
   * Null: the batch cannot be looked into. If that is so for ever, nobody reads it and it is left
   * alone. Else the pass has to end: a record that it overlooks would be back once a tombstone that
   * stands behind it is gone.
   */
  async #ask<Q extends KeysQuery | KeepQuery>(
    { bytes, batch }: FoundBatch,
    question: Q,
  ): Promise<Exclude<RecordsQueryResult<Q>, Failure> | null> {
    const asked = this.#ports.inspector.inspect(opaqueBatch(bytes, batch), question, cleanerName);
    const answer = asked instanceof Promise ? await asked : asked;
    if (!isFailure(answer)) return answer as Exclude<RecordsQueryResult<Q>, Failure>;
    this.#isStopped ||= !lastingFaults.has(answer.error);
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

  /** Ends early when the pass is stopped, or what it reads is not there any more. */
  async *#batches(from: Offset, to: Offset): AsyncGenerator<FoundBatch, void> {
    const log = this.#log;
    for (let offset = from; !this.#isStopped; ) {
      offset = Math.max(offset, log.logStart); // which may rise at any time
      if (offset >= to) return;
      await yieldToEventLoop(this.#ports.timers);
      await this.#throttle(cleaningReadBytes);
      if (offset < log.logStart) this.stop();
      if (this.#isStopped) return;
      const read = log.read({ offset, bytesMax: cleaningReadBytes, end: to });
      const { runs, nextOffset, sizeBytes } = read instanceof Promise ? await read : read;
      this.#readBytes += sizeBytes;
      if (nextOffset <= offset) {
        this.#isStopped = true;
        return;
      }
      for (const bytes of runs) {
        for (const batch of iterateBatches(bytes)) yield { bytes, batch };
      }
      offset = nextOffset;
    }
  }
}
