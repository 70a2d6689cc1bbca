import type { Millis } from "@sordini/base";
import type { BatchHeader } from "@sordini/records";
import type { Shape } from "../cluster/shape.ts";

/** What a topic's settings ask of every batch in its logs. */
export type RecordRules = Pick<Shape, "compression" | "timestampType"> & {
  readonly batchBytesMax: number;
};

/** Clocks may be an hour off; a producer's time of long ago is not a broker's. */
const appendTimeErrorMsMax = 24 * 3_600_000;

/** How a batch differs from what the settings ask for, as the end of a sentence; else null. */
export function whyNotAsSet(
  header: BatchHeader,
  { compression, timestampType, batchBytesMax }: RecordRules,
  now: Millis,
): string | null {
  const codec = compression === "uncompressed" ? "none" : compression;
  if (codec !== "producer" && header.compression !== codec) {
    return `is packed with ${header.compression}, and compression.type is ${compression}`;
  }
  if (header.sizeBytes > batchBytesMax) {
    return `has ${header.sizeBytes} bytes, and max.message.bytes is ${batchBytesMax}`;
  }
  const isAppendTime = header.timestampType === "logAppendTime";
  if (isAppendTime !== (timestampType === "LogAppendTime")) {
    return `has the timestamp type ${header.timestampType}, and the topic ${timestampType}`;
  }
  if (!isAppendTime || Math.abs(header.maxTimestamp - now) <= appendTimeErrorMsMax) return null;
  return `was appended at ${header.maxTimestamp}, and now is ${now}`;
}
