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
  list(prefix: string, options: CallOptions & ListOptions): Promise<ObjectPage>;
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

export interface ListOptions {
  /** Skips the full names up to this one. */
  readonly after?: string;
  /** The `continuation` of the previous page. The other options must be the same as for that. */
  readonly continuation?: string | undefined;
  /** The most objects in the page. */
  readonly limit?: number;
  /** Lists each directory as one empty object, whose name ends with `/`. */
  readonly isShallow?: boolean;
}

export interface ListedObject {
  readonly name: string;
  readonly sizeBytes: number;
}

export interface ObjectPage {
  /**
   * The next objects, in the order of their names. There may be none although more follow, because
   * S3 also ends a page after many delete markers.
   */
  readonly objects: readonly ListedObject[];
  readonly hasMore: boolean;
  /** Says where the next page begins. It is needed only after an empty page. */
  readonly continuation?: string | undefined;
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

/**
 * The options of a listing that may pass many delete markers, which deletions leave in a bucket
 * with versioning. MinIO responds only once it has passed them all.
 */
export const scanOptions: CallOptions = { timeoutMs: 300_000 };

/** The most that one get returns. V8 cannot hold a much larger document in a string. */
export const readBytesMax = 500 * 1024 ** 2;

/**
 * Yields all objects below a prefix, in the order of their names. The timeout applies to each page.
 * Rejects with an ObjectStoreError, also if the pages show that the listing may be incomplete.
 */
export async function* listAll(
  store: Pick<ObjectStore, "list">,
  prefix: string,
  options: Partial<CallOptions> & Omit<ListOptions, "continuation"> = {},
): AsyncGenerator<ListedObject> {
  let after = options.after ?? "";
  for (let continuation: string | undefined; ;) {
    const page = await store.list(prefix, { ...callOptionsFor(), ...options, after, continuation });
    for (const { name } of page.objects) {
      if (name <= after) throw unusableListing(prefix, `it has "${name}" after "${after}"`);
      after = name;
    }
    yield* page.objects;
    if (!page.hasMore) return;
    const isEmpty = page.objects.length === 0;
    if (isEmpty && (page.continuation ?? continuation) === continuation) {
      throw unusableListing(prefix, "an empty page does not say where the next one begins");
    }
    continuation = isEmpty ? page.continuation : undefined;
  }
}

function unusableListing(prefix: string, reason: string): ObjectStoreError {
  return new ObjectStoreError(
    "misconfigured",
    `The store's listing of "${prefix}" may be incomplete: ${reason}. Use a store that lists ` +
      "names in order, and supports start-after and continuation tokens.",
  );
}
