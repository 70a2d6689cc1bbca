/** Keeps the first entry with each key. Kafka reports a repeated topic once in its response. */
export function uniqueBy<T>(entries: readonly T[], keyOf: (entry: T) => string): T[] {
  return Array.from(Map.groupBy(entries, keyOf).values(), ([first]) => first as T);
}
