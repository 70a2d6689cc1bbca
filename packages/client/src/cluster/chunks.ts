/**
 * Splits `items` into sequential requests, because brokers limit the size of a request. An empty
 * list still sends one request, because for some calls it means "all".
 */
export async function inChunks<Item, Result>(
  items: readonly Item[],
  countMax: number,
  send: (chunk: readonly Item[]) => Promise<readonly Result[]>,
): Promise<Result[]> {
  const results: Result[] = [...(await send(items.slice(0, countMax)))];
  for (let from = countMax; from < items.length; from += countMax) {
    for (const result of await send(items.slice(from, from + countMax))) results.push(result);
  }
  return results;
}
