import type { Epoch, Offset } from "@sordini/base";

/** What the metadata log knows about the copy of one partition in the object store. */
export interface RemotePointer {
  /** The file name of the current manifest. */
  readonly manifest: string;
  /** Counts the manifests from 1. Changing only `logStart` or `isTiered` leaves it as it is. */
  readonly sequence: number;
  /**
   * The store has the offsets from `logStart` up to `end`. It has none if retention or
   * DeleteRecords has moved `logStart` past `end`. The two offsets decrease only when a partition
   * that is not tiered is uploaded again.
   */
  readonly logStart: Offset;
  readonly end: Offset;
  /** The leader epoch of the record before `end`, or -1. */
  readonly lastEpoch: Epoch;
  /** The size of the batches in the manifest. */
  readonly bytes: number;
  /**
   * If true, `logStart` is the partition's log start, and replicas may delete local records below
   * `end`. If false, the copy serves only backups, and `logStart` follows the local start.
   */
  readonly isTiered: boolean;
}
