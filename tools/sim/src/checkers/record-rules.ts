import type { Millis } from "@sordini/base";
import type { TopicConfig } from "@sordini/metadata";
import type { BatchHeader } from "@sordini/records";

/** The topic settings that every stored batch must satisfy. */
export type RecordRules = Pick<TopicConfig, "compression" | "timestampType"> & {
  readonly batchBytesMax: number;
};

/** All simulated clocks but one are at most an hour off, and that one must not backdate (I81). */
const appendTimeAgeMsMax = 86_400_000;
/** Of two disputed clocks a broker uses the later one, which may be 30 days ahead. */
const appendTimeLeadMsMax = 31 * 86_400_000;

/** Returns how the batch violates the settings, as the end of a sentence, or null. */
export function checkRecordRules(
  header: BatchHeader,
  { compression, timestampType, batchBytesMax }: RecordRules,
  now: Millis,
): string | null {
  const codec = compression === "uncompressed" ? "none" : compression;
  if (codec !== "producer" && header.compression !== codec) {
    return `is compressed with ${header.compression}, but compression.type is ${compression}`;
  }
  if (header.sizeBytes > batchBytesMax) {
    return `has ${header.sizeBytes} bytes, but max.message.bytes is ${batchBytesMax}`;
  }
  const isAppendTime = header.timestampType === "logAppendTime";
  if (isAppendTime !== (timestampType === "LogAppendTime")) {
    return `has the timestamp type ${header.timestampType}, but the topic has ${timestampType}`;
  }
  const ageMs = now - header.maxTimestamp;
  if (!isAppendTime || (ageMs <= appendTimeAgeMsMax && -ageMs <= appendTimeLeadMsMax)) return null;
  return `has the append time ${header.maxTimestamp}, but the current time is ${now}`;
}
