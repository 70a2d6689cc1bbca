// The value of a repartition record normally begins with its event time. Watermarks add two forms:
//
//   <scope> <upstream partition> <upstream partition count> <time>
//   <cause> <upstream partition> <source> <sort time> <the normal value>    (in a sorted topic)

import type { InputRecord } from "../../contracts/plan.ts";

export interface UpstreamWatermark {
  readonly scope: string;
  readonly partition: number;
  readonly partitionCount: number;
  readonly watermarkMs: number;
}

/** Determines the position of a record among those of all upstream partitions. */
export interface SortKey {
  /** The record was caused by a due entry (e), an input record (r) or an unconfirmed jump (j). */
  readonly cause: "e" | "r" | "j";
  readonly partition: number;
  /** The index of the upstream task's source that the input record came from. */
  readonly source: number;
  readonly sortMs: number;
}

const watermarkPattern = /^(watermark\S*) (\d+) (\d+) (\d+)$/;
const sortKeyPattern = /^([erj]) (\d+) (\d+) (\d+) /;

export function formatWatermark(watermark: UpstreamWatermark): string {
  const { scope, partition, partitionCount, watermarkMs } = watermark;
  return `${scope} ${partition} ${partitionCount} ${watermarkMs}`;
}

/** Returns null for any other record. */
export function parseWatermark(record: InputRecord): UpstreamWatermark | null {
  const match = record.rawKey === null ? watermarkPattern.exec(textOf(record)) : null;
  if (match === null) return null;
  const [, scope = "", partition, count, time] = match;
  return {
    scope,
    partition: Number(partition),
    partitionCount: Number(count),
    watermarkMs: Number(time),
  };
}

export function withSortKey({ cause, partition, source, sortMs }: SortKey, value: string): string {
  return `${cause} ${partition} ${source} ${sortMs} ${value}`;
}

/** A record without a sort key comes first. An earlier version of the topology has written it. */
export function splitSortKey(record: InputRecord): readonly [SortKey, value: string] {
  const text = textOf(record);
  const [prefix = "", cause = "e", partition = 0, source = 0, sortMs = 0] =
    sortKeyPattern.exec(text) ?? [];
  const key = {
    cause,
    partition: Number(partition),
    source: Number(source),
    sortMs: Number(sortMs),
  };
  return [key as SortKey, text.slice(prefix.length)];
}

function textOf({ rawValue: bytes }: InputRecord): string {
  return bytes === null ? "" : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
}
