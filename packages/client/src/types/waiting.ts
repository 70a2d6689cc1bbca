import type { SordiniError } from "../errors.ts";

/** Describes the operation that has been blocked for the longest time and is still retrying. */
export interface Waiting {
  /** The topic that it is waiting for, or null if it is waiting for any broker. */
  readonly topic: string | null;
  /** The partition that it is waiting for, or null if it is not waiting for a specific one. */
  readonly partition: number | null;
  /** The total number of blocked partitions. */
  readonly partitions: number;
  /** How long it has been blocked. */
  readonly waitedMs: number;
  /** The number of consecutive failed attempts. */
  readonly attempts: number;
  /** The error of the last attempt, or null if there has been no response yet. */
  readonly error: SordiniError | null;
  /** A one-line summary for a log or terminal. */
  readonly message: string;
}

/** Receives reports about blocked operations, whose retries are otherwise silent. */
export type OnWaiting = (waiting: Waiting) => void;
