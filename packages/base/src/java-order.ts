/**
 * Sorts items as a `java.util.HashMap` would list them after they were inserted one by one. Kafka's
 * tools and responses have several lists in that order, and scripts and clients depend on it.
 *
 * @param hashOf Returns the `hashCode()` of an item's key.
 * @param initialCapacity The argument of the map's constructor. Pass 0 for a map that Java sizes to
 *   fit its items.
 */
export function inHashMapOrder<T>(
  items: readonly T[],
  hashOf: (item: T) => number,
  initialCapacity = 16,
): T[] {
  let buckets = 1;
  while (buckets < initialCapacity || items.length > buckets * loadFactor) buckets *= 2;
  const bucketOf = (hash: number) => (hash ^ (hash >>> 16)) & (buckets - 1);
  const placed = items.map((item) => ({ item, bucket: bucketOf(hashOf(item)) }));
  return placed.sort((a, b) => a.bucket - b.bucket).map(({ item }) => item);
}

const loadFactor = 0.75;

/** Returns Java's `String.hashCode()`. */
export function stringHash(text: string): number {
  let hash = 0;
  for (let index = 0; index < text.length; index++) {
    hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0;
  }
  return hash;
}

/** Returns the partition of an internal topic that has a coordinator's key, as Kafka does. */
export function coordinatorPartitionOf(key: string, partitions: number): number {
  const hash = stringHash(key);
  return hash === minInt32 ? 0 : Math.abs(hash) % partitions;
}

const minInt32 = -0x8000_0000;
