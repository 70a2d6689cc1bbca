/** Like `lists.flat()`, which V8 runs about ten times slower. A single list is not copied. */
export function concatenated<T>(lists: readonly (readonly T[])[]): readonly T[] {
  if (lists.length === 1) return lists[0] as readonly T[];
  const all: T[] = [];
  for (const list of lists) for (const item of list) all.push(item);
  return all;
}
