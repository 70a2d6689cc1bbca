// Every formatter shows a dash for a value that is unknown.

import type { TopicPartition } from "@sordini/client";
import { inBytes, inLongTime } from "@sordini/base/amounts";

type Amount = number | null | undefined;

export const unknownValue = "–";

const exact = new Intl.NumberFormat("en-US");
const rounded = new Intl.NumberFormat("en-US", { maximumSignificantDigits: 3 });
const compact = new Intl.NumberFormat("en-US", {
  notation: "compact",
  maximumSignificantDigits: 3,
});

/** `1,234,567` */
export const formatNumber = formatter((value) => exact.format(value));

/** `1.23M` */
export const formatCompact = formatter((value) => compact.format(roundSmall(value)));

/** `1.18 MB` */
export const formatBytes = formatter(inBytes);

/** `1.23K/s` */
export const formatRate = formatter((perSecond) => `${formatCompact(perSecond)}/s`);

/** `1.18 MB/s` */
export const formatByteRate = formatter((perSecond) => `${formatBytes(perSecond)}/s`);

/** `42%` for 0.42 */
export const formatPercent = formatter((fraction) => `${Math.round(fraction * 100)}%`);

/** `2.5 ms`, `12 s`, `3 min 20 s`, `2 h 5 min` or `7 d`, from milliseconds */
export const formatDuration = formatter((ms) => {
  if (ms < 999.5) return `${rounded.format(roundSmall(ms))} ms`;
  if (ms < 59_950) return `${Math.round(ms / 100) / 10} s`;
  return inLongTime(Math.round(ms / 1000) * 1000);
});

/** `3 min 20 s ago`, from an age in milliseconds */
export const formatAge = formatter((ageMs) =>
  ageMs < 1000 ? "just now" : `${formatDuration(Math.round(ageMs / 1000) * 1000)} ago`,
);

/** `2026-12-26 18:04:05.123` in the browser's time zone, from milliseconds since 1970 */
export const formatTimestamp = formatter((ms) => {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  // A record's timestamp can be outside the range of a Date.
  if (Number.isNaN(local.getTime())) return String(ms);
  return local.toISOString().replace("T", " ").slice(0, -1);
});

/** `2026-12-26 18:04:05` */
export const formatDateTime = formatter((ms) => formatTimestamp(ms).replace(/\.\d+$/, ""));

/** `18:04:05` */
export const formatTime = formatter((ms) => formatDateTime(ms).replace(/^.* /, ""));

/** `1 topic` or `5,000 topics` */
export function formatCount(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatNumber(count)} ${count === 1 ? noun : plural}`;
}

/** `orders-2` */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Returns a group's id, or a label for the empty id, which Kafka allows. */
export function groupName(group: string): string {
  return group || "(empty id)";
}

function formatter(format: (value: number) => string): (value: Amount) => string {
  return (value) => (Number.isFinite(value) ? format(value as number) : unknownValue);
}

function roundSmall(value: number): number {
  return Math.round(value * 100) / 100;
}
