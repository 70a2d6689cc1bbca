import { assert, type Offset } from "@sordini/base";
import type { RetentionOptions } from "../retention-options.ts";
import type { ExpiredSegment, PartitionLog } from "../types.ts";
import { recordLogStart } from "./deletion-files.ts";
import type { LogContents, SharedByWriters } from "./log-contents.ts";
import type { LogLifecycle } from "./log-lifecycle.ts";
import { retentionStart } from "./retention.ts";
import type { Segment } from "./segment.ts";

/** The parts of the log directory that retention uses. */
export interface SharedByRetention extends SharedByWriters {
  readonly directory: string;
  /** Reports that the log start has durably advanced, before any file below it is removed. */
  noteLogStart(log: PartitionLog): void;
}

/** Removes the beginning of a log, for retention and for DeleteRecords. */
export class LogRetention {
  readonly #shared: SharedByRetention;
  readonly #lifecycle: LogLifecycle;
  readonly #contents: LogContents;

  constructor(
    shared: SharedByRetention,
    log: { readonly lifecycle: LogLifecycle; readonly contents: LogContents },
  ) {
    this.#shared = shared;
    this.#lifecycle = log.lifecycle;
    this.#contents = log.contents;
  }

  /** See `PartitionLog.sealExpired`. */
  sealExpired(highWatermark: Offset, options: RetentionOptions): Offset {
    const { segments, logStart } = this.#contents;
    const start = this.#expiredEnd(highWatermark, options);
    if (start <= logStart) return logStart;
    if (start > segments.active.baseOffset) segments.roll();
    return start;
  }

  /** See `PartitionLog.expiredSegments`. */
  expiredSegments(options: RetentionOptions): readonly ExpiredSegment[] {
    const { segments, logStart, logEnd } = this.#contents;
    const start = this.#expiredEnd(logEnd, options);
    if (start <= logStart) return [];
    const { all } = segments;
    return all
      .map(({ sizeBytes }, index) => ({ end: all[index + 1]?.baseOffset ?? logEnd, sizeBytes }))
      .filter(({ end, sizeBytes }) => end <= start && sizeBytes > 0);
  }

  #expiredEnd(highWatermark: Offset, options: RetentionOptions): Offset {
    const { nowMs = this.#shared.clock.wallMs(), limits, isEndStalled } = options;
    const { segments, logEnd, writtenEnd } = this.#contents;
    const config = limits ?? this.#contents.config;
    const lostBytes = this.#shared.commits.online
      ? 0
      : segments.all.reduce((sum, each) => sum + each.sizeBytes - each.writtenBytes, 0);
    return retentionStart(segments.all, {
      config,
      logEnd,
      end: Math.min(highWatermark, writtenEnd),
      isEndStalled,
      ignoresFutureTimestamps: options.ignoresFutureTimestamps,
      lostBytes,
      nowMs,
    });
  }

  /** See `PartitionLog.raiseLogStart`. */
  raiseLogStart(offset: Offset): Promise<void> {
    const contents = this.#contents;
    assert(offset <= contents.logEnd, `log start ${offset} beyond the log end ${contents.logEnd}`);
    let removed: readonly Segment[] = [];
    const apply = async () => {
      // An earlier change may have raised the start further, or truncated the log.
      if (offset <= contents.logStart || offset > contents.logEnd) return;
      if (!this.#shared.commits.online && contents.owner.acceptsDeletions) {
        removed = await this.#raiseOnFullDisk(offset);
        return;
      }
      await this.#shared.commits.commit({ kind: "log-start", id: contents.id, offset }, () => {
        removed = this.#raise(offset);
      });
    };
    return this.#lifecycle.change({ apply, cleanUp: () => contents.segments.unlink(removed) });
  }

  /** Records the start in the name of an empty file, because the journal cannot be written. */
  async #raiseOnFullDisk(wanted: Offset): Promise<readonly Segment[]> {
    await this.#shared.commits.drain(); // The last group or checkpoint may still use the segments.
    const { id, durableEnd, logStart: previous } = this.#contents;
    const offset = Math.min(wanted, durableEnd);
    if (offset <= previous) return [];
    await recordLogStart(this.#shared, { id, offset, previous });
    return this.#raise(offset);
  }

  /** Moves the start in memory and returns the segments that are no longer part of the log. */
  #raise(offset: Offset): readonly Segment[] {
    const contents = this.#contents;
    contents.logStart = offset;
    contents.epochs = contents.epochs.afterDeletionBelow(offset);
    const removed = contents.segments.takeBelow(offset);
    this.#shared.noteDirty(contents);
    this.#shared.noteLogStart(contents.owner);
    return removed;
  }
}
