import type { Offset } from "@sordini/base";
import type { LogConfig, LogId } from "../types.ts";
import type { AppendEntry, ControlEntry } from "./journal-format.ts";
import type { LogState } from "./log-state.ts";

/** The view of a log that the group commit and the checkpointer have. */
export interface CommittedLog {
  readonly id: LogId;
  readonly config: Pick<LogConfig, "durability">;
  readonly segmentCount: number;
  /**
   * True if the journal and the synced segments together hold the whole log. After an unjournaled
   * append it is false, and the segments must be synced before the journal is used again.
   */
  isJournaled: boolean;
  /** Reports that the append was written to its segment. With `isCached` it will not be synced. */
  noteWritten(append: QueuedAppend, how: { readonly isCached: boolean }): void;
  /** Reports that everything up to and including this append is durable. */
  noteDurable(append: QueuedAppend | undefined): void;
  /** Syncs everything that has been written to the segment files. */
  sync(): Promise<void>;
  /** Like `sync`, but also stores indexes, for which no append should wait. */
  checkpoint(): Promise<void>;
  /** Returns the state of what has been written, which is durable after the next `sync`. */
  writtenState(): LogState;
  /** Returns the journal entry that records a completed `sync`. */
  syncedEntry(): ControlEntry;
}

/** The segment file that an append is written to. */
export interface CommittedSegment {
  readonly baseOffset: Offset;
  /** The size including queued appends, which is the position of the next append. */
  readonly sizeBytes: number;
  write(buffers: readonly Uint8Array[], position: number): void | Promise<void>;
  /** See `File.writeUncached`. */
  writeUncached(buffers: readonly Uint8Array[], position: number): void | Promise<void>;
  /** Reports that the file has been written up to `writtenBytes`. */
  noteWritten(writtenBytes: number): void;
}

/**
 * An appended record set with its position in a segment. The same object serves as the item in the
 * commit queue, the journal entry, the segment write and the item in the tail cache.
 */
export class QueuedAppend<Log extends CommittedLog = CommittedLog> implements AppendEntry {
  readonly kind = "append";
  readonly log: Log;
  readonly segment: CommittedSegment;
  readonly position: number;
  readonly bytes: Uint8Array;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly prefixCrc: number;
  /**
   * True if the append starts a leader epoch or skips offsets. It is then synced even in page-cache
   * mode, because no CRC covers epochs and base offsets, so recovery would not trust the segment.
   * It is also true for a cold append.
   */
  requiresSync = false;
  /** See `RecordSet.isCold`. */
  isCold = false;
  /** See `RecordSet.isUnread`. */
  isUnread = false;
  /** True once the append has been written to its segment file. */
  isWritten = false;
  /** True once the append has been removed from its log's tail. */
  isDropped = false;
  /** The bytes that the append counts against the tail cache's budget. */
  tailCharge = 0;

  constructor(fields: {
    readonly log: Log;
    readonly segment: CommittedSegment;
    readonly bytes: Uint8Array;
    readonly baseOffset: Offset;
    readonly nextOffset: Offset;
    readonly prefixCrc: number;
  }) {
    this.log = fields.log;
    this.segment = fields.segment;
    this.position = fields.segment.sizeBytes;
    this.bytes = fields.bytes;
    this.baseOffset = fields.baseOffset;
    this.nextOffset = fields.nextOffset;
    this.prefixCrc = fields.prefixCrc;
  }

  get id(): LogId {
    return this.log.id;
  }

  get segmentBase(): Offset {
    return this.segment.baseOffset;
  }
}
