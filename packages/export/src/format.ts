import type { ConsumedRecord } from "@sordini/client";

/** Turns the records of one topic into the bytes of files, which its caller stores. */
export interface FileFormat {
  /** The end of a file's name, such as `.parquet`. */
  readonly extension: string;
  /** Starts a file. Several may be open at once. */
  open(): Promise<FileEncoder>;
}

/** One file that is being written. It holds a bounded amount of data, however long the file is. */
export interface FileEncoder {
  /**
   * Adds records of one partition, in order, and returns how many it took. Fewer than all means
   * that the next record needs a new file. A new file takes at least one record. Rejects only if a
   * schema cannot be fetched or recorded, and the file must then be discarded.
   */
  add(records: readonly ConsumedRecord[]): Promise<number>;
  /** Returns the bytes that are complete, and forgets them. */
  take(): Uint8Array[];
  /** Ends the file, and returns its remaining bytes. */
  finish(): Promise<Uint8Array[]>;
}
