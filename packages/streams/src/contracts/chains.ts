// The types with which an app follows the apps that write its sources
// (docs/design/streams.md#chains). Times are event times, and -1 means "none yet".

import { crc32c, utf8Encode } from "@sordini/base";
import type { CommitMetadata } from "./commit-metadata.ts";

/** The fields that a task commits beside a source's offset, for other apps and for tools. */
export type ChainFields = CommitMetadata["fields"] & {
  /** The largest event time in the partition, apart from records ahead of the wall clock. */
  readonly seen?: number;
  /** The largest time of the last records, if they were all ahead of their timestamps. */
  readonly unconfirmed?: number;
  /** The largest record timestamp. It is present only if the source has a `time` function. */
  readonly stamp?: number;
  /** 1 if the leader has replaced the timestamps, because the topic has LogAppendTime. */
  readonly restamped?: number;
  /** 1 while the partition's watermark comes from its writers instead of its records. */
  readonly follows?: number;
  /** No window or timer of the task is due before this time. It is -1 or absent if unknown. */
  readonly due?: number;
};

/** The value of `due` while a task has no window, timer or waiting record. */
export const neverDue = Number.MAX_SAFE_INTEGER;

/** The value of a sink's field while the task has no result for that sink in its state. */
export const nothingHeld = -2;

/** A commit note has 4,096 bytes, so only this many sinks of a subtopology have a field. */
export const followedSinksMax = 48;

/**
 * Names the field that has the smallest time that a task may still write to a topic from its state.
 * A commit without it says nothing about that topic, as when an older version of the app made it.
 */
export function sinkFieldOf(topic: string): string {
  return `>${crc32c(utf8Encode(topic)).toString(36)}`;
}

/** Whether apps write a source topic. A task does not read the topic while that is "unknown". */
export type WriterState = "none" | "apps" | "unknown";

/** What the writers of a partition have promised about the records from `endOffset` on. */
export interface Upstream {
  readonly endOffset: number;
  readonly watermarkMs: number;
  /** The smallest time of a result that a writer still holds, such as an open window. */
  readonly heldMs: number;
  /** Whether the writers have no input, so that the partition may become idle. */
  readonly isIdle: boolean;
  /** The app that keeps the watermark from rising, because it is stopped or behind. */
  readonly awaitedApp: string | null;
}
