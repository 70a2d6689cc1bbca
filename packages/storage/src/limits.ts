// Every bound of this package, with its unit in the name.

import type { LogConfig } from "./types.ts";

const mebibyte = 1 << 20;

/** Relative offsets and positions inside a segment are written as 32-bit numbers. */
export const segmentBytesLimit = 2 ** 31 - 1;
export const segmentOffsetsLimit = 2 ** 31 - 1;

/** What one log directory may use. */
export interface StorageLimits {
  /** Memory for recent runs, over all logs. What is queued but not yet written comes on top. */
  readonly tailBytesMax: number;
  /** Open segment files. */
  readonly openFilesMax: number;
  readonly journalFileCount: number;
  readonly journalFileBytes: number;
  /** Payload of one group: the longest time that an append waits for others before its own sync. */
  readonly groupBytesMax: number;
  /**
   * Bytes written to segments after which a checkpoint starts even if the journal has not moved
   * on: so many for each log that was written, `checkpointBytes` at most. A checkpoint competes
   * with the journal for the device, so a few logs are better synced often and little; with many
   * logs the syncs themselves are what costs.
   */
  readonly checkpointBytesPerLog: number;
  readonly checkpointBytes: number;
  /**
   * The last segment of a log gets no index at a clean end with less in it: reading it at the next
   * start takes no longer, and thousands of small logs would have twice as many files to write.
   */
  readonly indexedBytesMin: number;
  /**
   * What recovery may journal again, over all logs, instead of a sync of each. Less than
   * `roomBytesMin`: a directory that starts once its disk has so much room has it for this too.
   */
  readonly restsBytesMax: number;
  /** Room that is kept for a full disk (reserve.ts). */
  readonly reserveBytes: number;
  /** Free space, beside the reserve, with which a directory that ran out of it may start again. */
  readonly roomBytesMin: number;
  /** A segment file grows no larger, whatever the settings of its log say. */
  readonly segmentBytesMax: number;
}

export const defaultLimits: StorageLimits = {
  tailBytesMax: 32 * mebibyte,
  openFilesMax: 2048,
  journalFileCount: 4,
  journalFileBytes: 64 * mebibyte,
  groupBytesMax: 8 * mebibyte,
  checkpointBytesPerLog: 2 * mebibyte,
  checkpointBytes: 256 * mebibyte,
  indexedBytesMin: 64 * 1024,
  restsBytesMax: 8 * mebibyte,
  reserveBytes: 4 * mebibyte,
  roomBytesMin: 12 * mebibyte,
  segmentBytesMax: segmentBytesLimit,
};

/** Segment files that a checkpoint syncs at a time: more would make journal syncs wait. */
export const checkpointSyncsMax = 2;
/** The same for the last checkpoint, beside which no journal is written any more. */
export const lastCheckpointSyncsMax = 32;
/**
 * Folders of deleted logs that are removed at a time. They share threads with the syncs of the
 * journal and of the Raft log, which would wait behind thousands.
 */
export const folderRemovalsMax = 8;
/** Logs that recovery repairs at a time. */
export const recoveriesMax = 8;
/** Of the journal, in memory while logs are recovered: what thousands of them have written. */
export const scannedPayloadBytesMax = 32 * mebibyte;
/** What recovery may find of one log beyond its last synced point and leave unsynced. */
export const restBytesMax = 64 * 1024;
/** Work done at once on the event loop before others get their turn. */
export const filesWrittenPerTurnMax = 128;
export const logsPerTurnMax = 512;

/** A batch that claims more than this is none, to a repair: beyond what any topic may take. */
export const salvagedBatchBytesMax = 256 * mebibyte;

/** Snapshots of what an owner made of a log: the newest, and one for when that does not fit. */
export const snapshotsKeptMax = 2;

/** Reads of segment files: small enough for the event loop, large enough for a disk. */
export const readBytesMin = 64 * 1024;
export const readBytesMax = mebibyte;
/** One read of a look-up by time: an index leads to within some kilobytes of the batch. */
export const lookupReadBytes = 64 * 1024;
/** Batches that one look-up by time looks into; then the header of the last one is the answer. */
export const inspectionsPerLookupMax = 4;
/** Positions where the last cold reads of a log ended, so that sequential readers need no index. */
export const readEndsMax = 16;

/** What a cleaner reads at a time, and looks through in one turn of the event loop. */
export const cleaningReadBytes = 256 * 1024;
export const cleaningWriteBytes = mebibyte;
/** What a cleaner leaves of a disk: what is appended meanwhile must not find it full. */
export const cleaningRoomBytesMin = 64 * mebibyte;

/** Entries of one segment's index; beyond it every second one is dropped (see sparse-index.ts). */
export const indexEntriesMax = 8192;
/** Indexes of sealed segments kept in memory, over all logs. */
export const sealedIndexesMax = 128;

/** Of a file that is read as a whole: more than the checkpoint of a million logs. */
export const wholeFileBytesMax = 1 << 30;

/** A log's settings as they are kept: the directory may bound its segments. */
export function limitedConfig(
  config: LogConfig,
  { segmentBytesMax }: Pick<StorageLimits, "segmentBytesMax">,
): LogConfig {
  return { ...config, segmentBytesMax: Math.min(config.segmentBytesMax, segmentBytesMax) };
}
