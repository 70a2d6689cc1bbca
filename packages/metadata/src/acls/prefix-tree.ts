/**
 * An immutable map from strings to values that also finds every key that is a prefix of a name. It
 * is a radix tree, so the cost of a lookup depends on the name and not on the number of keys. Equal
 * contents always give equal trees.
 */
export interface PrefixTree<V> {
  /** The characters that this node adds to its parent's key. It is empty only for the root. */
  readonly label: string;
  readonly value: V | undefined;
  /** The children, sorted by label. No two labels start with the same character. */
  readonly children: readonly PrefixTree<V>[];
}

export const emptyTree: PrefixTree<never> = { label: "", value: undefined, children: [] };

/** Returns the value of exactly this key, if it has one. */
export function valueAt<V>(tree: PrefixTree<V>, key: string): V | undefined {
  let node: PrefixTree<V> | undefined = tree;
  for (let position = 0; node !== undefined; node = childAt(node, key, position)) {
    position += node.label.length;
    if (position === key.length) return node.value;
  }
  return undefined;
}

/** Returns the value of every key that `name` starts with, the longest key first. */
export function valuesAlong<V>(tree: PrefixTree<V>, name: string): V[] {
  const values: V[] = [];
  let node: PrefixTree<V> | undefined = tree;
  for (let position = 0; node !== undefined; node = childAt(node, name, position)) {
    position += node.label.length;
    if (node.value !== undefined) values.push(node.value);
  }
  return values.reverse();
}

/** Returns a tree in which `key` has the value. The value `undefined` removes the key. */
export function withValue<V>(
  node: PrefixTree<V>,
  key: string,
  value: V | undefined,
): PrefixTree<V> {
  const { label, children } = node;
  if (key === "") return { label, value, children };
  const index = indexFor(node, key.charCodeAt(0));
  const existing = children[index];
  const isReplaced = existing?.label.charCodeAt(0) === key.charCodeAt(0);
  const child = isReplaced ? splitFor(existing, key) : { ...emptyTree, label: key };
  const changed = compact(withValue(child, key.slice(child.label.length), value));
  const after = children.toSpliced(index, isReplaced ? 1 : 0, ...changed);
  return { label, value: node.value, children: after };
}

/** Returns the child whose label occurs in `name` at `position`. */
function childAt<V>(
  node: PrefixTree<V>,
  name: string,
  position: number,
): PrefixTree<V> | undefined {
  if (position === name.length) return undefined;
  const child = node.children[indexFor(node, name.charCodeAt(position))];
  return child !== undefined && name.startsWith(child.label, position) ? child : undefined;
}

/** Returns the index of the first child whose label starts with this character or a later one. */
function indexFor({ children }: PrefixTree<unknown>, character: number): number {
  let low = 0;
  let high = children.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((children[middle] as PrefixTree<unknown>).label.charCodeAt(0) < character) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Splits the node's label if necessary, so that the returned node's label is a prefix of `key`. */
function splitFor<V>(node: PrefixTree<V>, key: string): PrefixTree<V> {
  const { label } = node;
  let shared = 0;
  while (shared < label.length && label[shared] === key[shared]) shared += 1;
  if (shared === label.length) return node;
  const lower = { ...node, label: label.slice(shared) };
  return { label: label.slice(0, shared), value: undefined, children: [lower] };
}

/** Removes a node that has no value and no children, or merges it with its only child. */
function compact<V>(node: PrefixTree<V>): readonly PrefixTree<V>[] {
  if (node.value !== undefined || node.children.length > 1) return [node];
  return node.children.map((child) => ({ ...child, label: node.label + child.label }));
}
