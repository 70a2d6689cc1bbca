import { crc32 } from "node:zlib";
import { partitionOfKey } from "@sordini/client";
import { fnv1a } from "./hashes.ts";

/** The default partitioners of Java's client and the SDK, of librdkafka, and of Sarama. */
export const partitioners: Readonly<Record<string, (key: Uint8Array, count: number) => number>> = {
  murmur2: partitionOfKey,
  "CRC-32": (key, count) => crc32(key) % count,
  "FNV-1a": (key, count) => Math.abs(fnv1a(key)) % count,
};
export const partitionerNames = Object.keys(partitioners);
export const unknownPartitioner = "unknown";

/** Names the default partitioners that choose a partition for a key, or else the unknown one. */
export function partitionersOf(
  key: Uint8Array,
  { partition, partitionCount }: Readonly<Record<"partition" | "partitionCount", number>>,
): string[] {
  const known = partitionerNames.filter(
    (name) => partitioners[name]?.(key, partitionCount) === partition,
  );
  return known.length > 0 ? known : [unknownPartitioner];
}
