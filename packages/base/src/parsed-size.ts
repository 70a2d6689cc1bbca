/**
 * The most of a record's content that the console, job lists and tools parse. A topic's own limit
 * does not protect them: 64 kB of gzip can hold 66 MB of JSON, which takes 1.8 GB to parse.
 * Produce, fetch, compaction and backups never parse content, so this does not limit them.
 */
export const parsedBytesMax = 1 << 20;

/** Returns whether content of this uncompressed size must be reported instead of being parsed. */
export function isTooLargeToParse(sizeBytes: number): boolean {
  return sizeBytes > parsedBytesMax;
}

/** Returns the sentence that is shown in place of such content, for example of "The value". */
export function describeTooLarge(subject: string): string {
  return `${subject} is too large to parse, because it exceeds ${parsedBytesMax >> 20} MiB.`;
}
