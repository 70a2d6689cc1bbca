// A key's bytes choose its partition, so `json(schema)` is stricter with a key than with a value.
// A parameter could not tell it which one it has, because an application's serde may wrap it.

interface Scope {
  isKey: boolean;
}

/** The scope is global, because a process may have two copies of the SDK. */
const shared = globalThis as Record<symbol, Scope | undefined>;
const scope = (shared[Symbol.for("sordini.keyScope")] ??= { isKey: false });

/** Returns whether `serializingKey` is running. */
export function isSerializingKey(): boolean {
  return scope.isKey;
}

/** Calls `serde.serialize` for a key that the application has made. */
export function serializingKey<Key, Result>(
  serde: { serialize(key: Key): Result },
  key: Key,
): Result {
  const wasKey = scope.isKey;
  scope.isKey = true;
  try {
    return serde.serialize(key);
  } finally {
    scope.isKey = wasKey;
  }
}
