import {
  type ByteRange,
  type ListOptions,
  type ObjectPage,
  ObjectStoreError,
  readBytesMax,
} from "@sordini/object-storage";

/**
 * One kind of store, without the checks of names, the timeouts and the error messages that
 * `openObjectStore` adds. A call should release its resources once its signal is aborted.
 */
export interface StoreDriver {
  put(name: string, parts: readonly Uint8Array[], signal: AbortSignal): Promise<void>;
  get(name: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Uint8Array>;
  list(prefix: string, options: ListOptions, signal: AbortSignal): Promise<ObjectPage>;
  delete(name: string, signal: AbortSignal): Promise<void>;
  /** Classifies an error of the calls above, and says what an operator can do about it. */
  explain(error: Error): Explanation;
}

export type Explanation = Pick<ObjectStoreError, "kind" | "message">;

/** Throws before a driver allocates more memory than any of Sordini's objects needs. */
export function checkReadSize(sizeBytes: number): void {
  if (sizeBytes <= readBytesMax) return;
  throw new ObjectStoreError(
    "corrupt",
    `it has more than the ${readBytesMax / 1024 ** 2} MiB that Sordini writes. Recover it.`,
  );
}
