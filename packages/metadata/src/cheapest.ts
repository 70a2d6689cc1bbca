/** The costs of a choice, in order of priority. A later cost only breaks a tie. */
export type Costs = readonly number[];

/** Returns the first item with the lowest costs, or undefined if there are no items. */
export function cheapest<T>(items: readonly T[], costsOf: (item: T) => Costs): T | undefined {
  let best: T | undefined;
  let lowest: Costs | undefined;
  for (const item of items) {
    const costs = costsOf(item);
    if (lowest !== undefined && !isLower(costs, lowest)) continue;
    best = item;
    lowest = costs;
  }
  return best;
}

function isLower(a: Costs, b: Costs): boolean {
  for (let index = 0; index < a.length; index++) {
    if (a[index] !== b[index]) return (a[index] as number) < (b[index] as number);
  }
  return false;
}
