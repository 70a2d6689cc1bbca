/**
 * Splits `items` into sequential requests, because brokers limit the size of a request. An empty
 * list still sends one request, because for some calls it means "all".
 */
export async function inChunks<Item, Answer>(
  items: readonly Item[],
  countMax: number,
  ask: (chunk: readonly Item[]) => Promise<readonly Answer[]>,
): Promise<Answer[]> {
  const answers: Answer[] = [...(await ask(items.slice(0, countMax)))];
  for (let from = countMax; from < items.length; from += countMax) {
    for (const answer of await ask(items.slice(from, from + countMax))) answers.push(answer);
  }
  return answers;
}
