import type { Offset } from "@sordini/base";
import type { LogId } from "../types.ts";

// The names of a log's directory and of its segment files.

/** Returns the name of a log's directory: the topic id and the partition number. */
export function logDirectoryName(id: LogId): string {
  return `${id.topicId}-${id.partition}`;
}

/** Parses the name of a log's directory. Returns undefined for any other name. */
export function parseLogDirectoryName(name: string): LogId | undefined {
  const match = /^([A-Za-z0-9_-]{22})-(\d+)$/.exec(name);
  if (match === null) return undefined;
  return { topicId: match[1] as string, partition: Number(match[2]) };
}

/**
 * Returns the path of a segment file. The base offset has 20 digits, so that names sort by offset.
 * A cleaned segment briefly coexists with its source, so its name also contains its generation.
 */
export function segmentPath(
  logPath: string,
  { baseOffset, generation, kind }: SegmentFileName,
): string {
  const suffix = generation === 0 ? "" : `.${generation}`;
  return `${logPath}/${String(baseOffset).padStart(20, "0")}${suffix}.${kind}`;
}

export interface SegmentFileName {
  readonly baseOffset: Offset;
  readonly generation: number;
  readonly kind: SegmentFileKind;
}

export const segmentFileKinds = ["log", "index"] as const;

export type SegmentFileKind = (typeof segmentFileKinds)[number];

/** Parses the name of a segment or index file. Returns undefined for any other name. */
export function parseSegmentName(name: string): SegmentFileName | undefined {
  const match = /^(\d{20})(?:\.([1-9]\d{0,8}))?\.(log|index)$/.exec(name);
  if (match === null) return undefined;
  const [, baseOffset, generation = 0, kind] = match;
  return {
    baseOffset: Number(baseOffset),
    generation: Number(generation),
    kind: kind as SegmentFileKind,
  };
}

/** Returns the name of the empty file that stores `CleanedByAll.offset`. */
export function cleanedByAllFileName(offset: Offset): string {
  return `cleaned-by-all-${offset}`;
}

/** Returns the offset in a `cleanedByAllFileName`, or 0 for any other name. */
export function parseCleanedByAll(name: string): Offset {
  return Number(/^cleaned-by-all-(\d+)$/.exec(name)?.[1] ?? 0);
}
