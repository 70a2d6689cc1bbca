/** Reads an iteration to its end, and returns what `map` makes of each item. */
export async function collect<T, R>(items: AsyncIterable<T>, map: (item: T) => R): Promise<R[]> {
  const results: R[] = [];
  for await (const item of items) results.push(map(item));
  return results;
}
