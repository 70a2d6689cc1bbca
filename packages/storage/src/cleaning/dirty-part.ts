import type { Millis, Offset } from "@sordini/base";
import type { CleaningScope, CompactionConfig, DirtyPart, LogConfig } from "../types.ts";

/** The properties of a segment that determine whether it is cleaned. */
export interface CleanedSegment {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  /** The largest record timestamp, or -1 if no record has one. */
  readonly maxTimestamp: Millis;
  readonly createdMs: Millis;
}

export interface DatedSegment extends CleanedSegment {
  /** See `Segment.arrivalMs`. */
  readonly arrivalMs: Millis;
}

const periodsPerRetention = 4;

/**
 * Returns the range to clean, or null if there is none. It consists of sealed segments that are
 * below the last stable offset and older than `min.compaction.lag.ms`.
 */
export function dirtyPartOf(
  segments: readonly CleanedSegment[],
  limits: CleaningScope & {
    /** The log has already been cleaned below this offset. */
    readonly cleanedEnd: Offset;
    /** The last stable offset. */
    readonly end: Offset;
    readonly nowMs: Millis;
    readonly config: CompactionConfig;
  },
): DirtyPart | null {
  const { config, cleanedEnd, end, nowMs, repairEnd } = limits;
  let [cleanBytes, dirtyBytes] = [0, 0];
  let to = segments[0]?.baseOffset ?? 0;
  let isOverdue = false;
  for (const [index, segment] of segments.entries()) {
    const next = segments[index + 1];
    if (next === undefined || next.baseOffset > end) break;
    to = next.baseOffset;
    if (to <= cleanedEnd) {
      cleanBytes += segment.sizeBytes;
      continue;
    }
    const newestMs = segment.maxTimestamp >= 0 ? segment.maxTimestamp : next.createdMs;
    const isTooNew = config.minLagMs > 0 && nowMs - newestMs < config.minLagMs;
    if (
      repairEnd === undefined ? isTooNew : Math.max(segment.baseOffset, cleanedEnd) >= repairEnd
    ) {
      to = segment.baseOffset;
      break;
    }
    dirtyBytes += segment.sizeBytes;
    isOverdue ||= nowMs - segment.createdMs > config.maxLagMs;
  }
  const from = Math.max(cleanedEnd, segments[0]?.baseOffset ?? 0);
  if (dirtyBytes > 0) return { from, to, dirtyBytes, cleanBytes, isOverdue };
  return limits.isForced === true ? { from, to: from, dirtyBytes, cleanBytes, isOverdue } : null;
}

/** Returns the dirty ratio, as `min.cleanable.dirty.ratio` defines it. */
export function dirtyRatioOf({ dirtyBytes, cleanBytes }: DirtyPart): number {
  return dirtyBytes === 0 ? 0 : dirtyBytes / (dirtyBytes + cleanBytes);
}

/**
 * Groups adjacent segments that fit into one file at their current sizes. Without merging, cleaning
 * would leave an ever-growing number of small segments.
 *
 * A segment expires by its newest record, so one that kept absorbing newer segments would never
 * expire. If the log has a retention, a group therefore stays within one quarter of it.
 */
export function groupedSegments<Segment extends DatedSegment>(
  segments: readonly Segment[],
  limits: Pick<LogConfig, "retentionMs"> & {
    readonly end: Offset;
    readonly bytesMax: number;
    readonly offsetsMax: number;
  },
): (readonly Segment[])[] {
  const groups: Segment[][] = [];
  let sizeBytes = 0;
  for (const [index, segment] of segments.entries()) {
    const next = segments[index + 1];
    if (next === undefined || segment.baseOffset >= limits.end) break;
    const group = groups.at(-1);
    const first = group?.[0];
    const fits =
      first !== undefined &&
      periodOf(first, limits.retentionMs) === periodOf(segment, limits.retentionMs) &&
      sizeBytes + segment.sizeBytes <= limits.bytesMax &&
      next.baseOffset - first.baseOffset <= limits.offsetsMax;
    if (fits) group?.push(segment);
    else {
      groups.push([segment]);
      sizeBytes = 0;
    }
    sizeBytes += segment.sizeBytes;
  }
  return groups;
}

/** The periods are fixed, because a limit on the distance would move on with each merge. */
function periodOf(segment: DatedSegment, retentionMs: Millis): number {
  if (retentionMs <= 0) return 0;
  const newestMs = Math.max(segment.maxTimestamp, segment.arrivalMs);
  const periodMs = retentionMs / periodsPerRetention;
  return Math.floor((newestMs < 0 ? segment.createdMs : newestMs) / periodMs);
}
