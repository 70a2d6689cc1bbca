import type { Millis, Offset } from "@sordini/base";
import type { CompactionConfig, DirtyPart } from "../types.ts";

/** What a cleaner asks of a segment. */
export interface CleanedSegment {
  readonly baseOffset: Offset;
  readonly sizeBytes: number;
  /** -1: none of its records has a timestamp. */
  readonly maxTimestamp: Millis;
  readonly createdMs: Millis;
}

/**
 * What may be cleaned: whole segments that take nothing any more, all of it committed, and nothing
 * that is younger than its topic allows. Null: nothing.
 */
export function dirtyPartOf(
  segments: readonly CleanedSegment[],
  limits: {
    /** Below it the log was cleaned. */
    readonly cleanedEnd: Offset;
    /** Nothing above it is committed. */
    readonly end: Offset;
    readonly nowMs: Millis;
    readonly config: CompactionConfig;
    /** If true, the result is an empty part instead of null. */
    readonly isForced?: boolean;
  },
): DirtyPart | null {
  const { config, cleanedEnd, end, nowMs } = limits;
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
    if (config.minLagMs > 0 && nowMs - newestMs < config.minLagMs) {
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

/** The share of the dirty part: how much of what a cleaner reads was not cleaned before. */
export function dirtyRatioOf({ dirtyBytes, cleanBytes }: DirtyPart): number {
  return dirtyBytes === 0 ? 0 : dirtyBytes / (dirtyBytes + cleanBytes);
}

/**
 * Neighbours that become one file, as long as what they hold now would fit: cleaned segments are
 * small, and would become more and more.
 */
export function groupedSegments<Segment extends CleanedSegment>(
  segments: readonly Segment[],
  limits: { readonly end: Offset; readonly bytesMax: number; readonly offsetsMax: number },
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
