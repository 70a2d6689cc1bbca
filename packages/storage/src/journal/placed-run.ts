import type { Offset } from "@sordini/base";
import type { LogConfig, LogId } from "../types.ts";
import type { AppendEntry, ControlEntry } from "./journal-format.ts";
import type { LogState } from "./log-state.ts";

/** A log as those see it that make its runs durable. */
export interface CommittedLog {
  readonly id: LogId;
  readonly config: Pick<LogConfig, "durability">;
  /**
   * The journal and synced segments together hold everything. False after unjournaled appends: then
   * the next group syncs the segments before the journal may be relied upon again.
   */
  isJournaled: boolean;
  /** The operating system has `run`, and if `isCached` nothing more will be done for it. */
  noteWritten(run: PlacedRun, how: { readonly isCached: boolean }): void;
  /** Everything up to `run` is durable. */
  noteDurable(run: PlacedRun | undefined): void;
  /** Makes everything written durable in the segments themselves. */
  sync(): Promise<void>;
  /** The log as it is written now: what the device holds once `sync` is done. */
  writtenState(): LogState;
  /** The journal entry that says: `sync` was done. */
  syncedEntry(): ControlEntry;
}

/** The file that a run is written to. */
export interface CommittedSegment {
  readonly baseOffset: Offset;
  /** With what is only queued: the next run's position. */
  readonly sizeBytes: number;
  write(buffers: readonly Uint8Array[], position: number): void | Promise<void>;
  /** A write up to `writtenBytes` has ended. */
  noteWritten(writtenBytes: number): void;
}

/**
 * An appended run with its place in a segment. One object for all its stations: the queue, its
 * entry in the journal, the write to its segment, and the tail, where it stays until it is evicted.
 */
export class PlacedRun<Log extends CommittedLog = CommittedLog> implements AppendEntry {
  readonly kind = "append";
  readonly log: Log;
  readonly segment: CommittedSegment;
  readonly position: number;
  readonly bytes: Uint8Array;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly headsCheck: number;
  /**
   * It begins a leader epoch or leaves offsets out, and is synced whatever its log's durability: no
   * CRC covers either, so recovery does not believe it of a segment alone.
   */
  needsWitness = false;
  /** The operating system has it in the segment file. */
  isWritten = false;
  /** No longer part of its log's tail. */
  isDropped = false;
  /** Bytes that the tail cache counts for it. */
  tailCharge = 0;

  constructor(fields: {
    readonly log: Log;
    readonly segment: CommittedSegment;
    readonly bytes: Uint8Array;
    readonly baseOffset: Offset;
    readonly nextOffset: Offset;
    readonly headsCheck: number;
  }) {
    this.log = fields.log;
    this.segment = fields.segment;
    this.position = fields.segment.sizeBytes;
    this.bytes = fields.bytes;
    this.baseOffset = fields.baseOffset;
    this.nextOffset = fields.nextOffset;
    this.headsCheck = fields.headsCheck;
  }

  get id(): LogId {
    return this.log.id;
  }

  get segmentBase(): Offset {
    return this.segment.baseOffset;
  }
}
