import type { ByteRange, ObjectPage, ObjectStoreError } from "@sordini/object-storage";

/**
 * One kind of store, without the checks of names, the timeouts and the error messages that
 * `openObjectStore` adds. A call should release its resources once its signal is aborted.
 */
export interface StoreDriver {
  put(name: string, parts: readonly Uint8Array[], signal: AbortSignal): Promise<void>;
  get(name: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Uint8Array>;
  list(prefix: string, after: string, signal: AbortSignal): Promise<ObjectPage>;
  delete(name: string, signal: AbortSignal): Promise<void>;
  /** Classifies an error of the calls above, and says what an operator can do about it. */
  explain(error: Error): Explanation;
}

export type Explanation = Pick<ObjectStoreError, "kind" | "message">;
