// Lets a consumer with a z.strictObject read the records of a newer producer.

/** The fields of Zod's issues that locate unknown keys. */
interface Issue {
  readonly message: string;
  readonly code?: string;
  readonly path?: readonly unknown[] | undefined;
  readonly keys?: readonly string[];
  /** The issues of each branch of a union, with paths that start at the union. */
  readonly errors?: readonly (readonly Issue[])[];
}

interface UnknownKey {
  readonly parent: object;
  readonly key: string;
}

/** Deletes the keys that the issues report as unknown, and returns whether there were any. */
export function deleteUnknownKeys(value: unknown, issues: readonly Issue[]): boolean {
  const found = issues.flatMap((issue) => unknownKeysOf(value, issue));
  for (const { parent, key } of found) Reflect.deleteProperty(parent, key);
  return found.length > 0;
}

function unknownKeysOf(value: unknown, issue: Issue): UnknownKey[] {
  const { code, path = [], keys = [], errors = [] } = issue;
  const parent = path.reduce(ownProperty, value);
  if (typeof parent !== "object" || parent === null) return [];
  if (code === "unrecognized_keys") return keys.map((key) => ({ parent, key }));
  if (code !== "invalid_union") return [];
  // Of the branches that fail only because of unknown keys, the best one loses the fewest.
  const branches = errors
    .map((issues) => issues.map((each) => unknownKeysOf(parent, each)))
    .filter((byIssue) => byIssue.every((found) => found.length > 0))
    .map((byIssue) => byIssue.flat());
  return branches.sort((a, b) => a.length - b.length)[0] ?? [];
}

function ownProperty(value: unknown, key: unknown): unknown {
  return Object.getOwnPropertyDescriptor(Object(value), key as PropertyKey)?.value;
}
