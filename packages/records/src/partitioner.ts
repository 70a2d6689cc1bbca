import { wordAt } from "@sordini/base";

/** Returns the partition that Kafka's default partitioner chooses for a key. */
export function defaultPartitionOf(key: Uint8Array, partitionCount: number): number {
  return (murmur2(key) & 0x7fff_ffff) % partitionCount;
}

/** 32-bit MurmurHash2 with Kafka's seed, as a signed integer. */
export function murmur2(bytes: Uint8Array): number {
  const multiplier = 0x5bd1_e995;
  const length = bytes.length;
  const wholeEnd = length & ~3;
  let hash = 0x9747_b28c ^ length;
  for (let i = 0; i < wholeEnd; i += 4) {
    let word = Math.imul(wordAt(bytes, i), multiplier);
    word ^= word >>> 24;
    hash = Math.imul(hash, multiplier) ^ Math.imul(word, multiplier);
  }
  if (wholeEnd < length) {
    for (let i = length - 1; i >= wholeEnd; i--) {
      hash ^= (bytes[i] as number) << (8 * (i - wholeEnd));
    }
    hash = Math.imul(hash, multiplier);
  }
  hash ^= hash >>> 13;
  hash = Math.imul(hash, multiplier);
  return hash ^ (hash >>> 15);
}
