import type { Millis } from "@sordini/base";

/**
 * The port to an object store. Names are paths with `/` between their parts. Sordini never stores
 * different content under one name, so it needs no conditional writes.
 *
 * Every call settles within its timeout, which includes the body, and rejects only with an
 * ObjectStoreError. A put or a delete that has failed may still take effect, at any later time.
 * A store that serves one call at a time counts the timeout from its latest response.
 */
export interface ObjectStore {
  /** Stores the concatenated parts durably. The object appears as a whole or not at all. */
  put(name: string, parts: readonly Uint8Array[], options: CallOptions): Promise<void>;
  /** Returns an object or a range of it. Callers verify the length and the checksum. */
  get(name: string, options: CallOptions & { readonly range?: ByteRange }): Promise<Uint8Array>;
  /** Lists one page of the objects below a prefix, which is empty or ends with `/`. */
  list(prefix: string, options: CallOptions & { readonly after?: string }): Promise<ObjectPage>;
  /** Deleting a missing object succeeds. */
  delete(name: string, options: CallOptions): Promise<void>;
}

export interface CallOptions {
  readonly timeoutMs: Millis;
}

export interface ByteRange {
  readonly position: number;
  readonly length: number;
}

export interface ObjectPage {
  /** The objects whose full names sort after `after`, in that order. */
  readonly objects: readonly { readonly name: string; readonly sizeBytes: number }[];
  readonly hasMore: boolean;
}

/**
 * - `missing`: the bucket has no such object.
 * - `corrupt`: the content has a wrong length or checksum. It may have been corrupted in transit.
 * - `misconfigured`: the bucket does not exist, or the store refuses the credentials.
 * - `unavailable`: any other error, including a timeout.
 */
export type ObjectStoreErrorKind = "missing" | "corrupt" | "misconfigured" | "unavailable";

export class ObjectStoreError extends Error {
  override readonly name = "ObjectStoreError";
  readonly kind: ObjectStoreErrorKind;

  constructor(kind: ObjectStoreErrorKind, message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

/** Returns the options of a call that transfers this many bytes, at no less than 256 kB/s. */
export function callOptionsFor(sizeBytes = 0): CallOptions {
  return { timeoutMs: 10_000 + Math.ceil(sizeBytes / 256) };
}

/** Yields all objects below a prefix, in the order of their names. */
export async function* listAll(
  store: Pick<ObjectStore, "list">,
  prefix: string,
): AsyncGenerator<ObjectPage["objects"][number]> {
  for (let after = ""; ;) {
    const { objects, hasMore } = await store.list(prefix, { ...callOptionsFor(), after });
    yield* objects;
    if (!hasMore) return;
    after = objects.at(-1)?.name ?? after;
  }
}
