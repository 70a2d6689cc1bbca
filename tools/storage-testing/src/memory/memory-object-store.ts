import { joinBytes, type Timers, within } from "@sordini/base";
import {
  type ByteRange,
  type CallOptions,
  type ListOptions,
  type ObjectPage,
  type ObjectStore,
  ObjectStoreError,
  type ObjectStoreErrorKind,
} from "@sordini/object-storage";
import { listPage } from "./list-page.ts";

export interface ObjectCall {
  readonly operation: keyof ObjectStore;
  /** The name of the object, or the prefix of a list. */
  readonly name: string;
}

/**
 * - `hang`: the call times out and has no effect.
 * - `corrupt`, `partial`: a get returns one flipped bit, or half of the bytes.
 * - `lose-response`: the call takes effect, and then fails.
 * - Any other value is the kind of error with which the call fails, without an effect.
 */
export type ObjectFault = ObjectStoreErrorKind | "hang" | "partial" | "lose-response";

export interface MemoryObjectStoreOptions {
  /** They enforce the timeouts. Without them, a call that hangs never settles. */
  readonly timers?: Timers;
  /** The number of objects in a page of a list. Default: 1,000. */
  readonly pageLength?: number;
}

/** A bucket with versioning in memory, any call of which can be delayed or made to fail. */
export class MemoryObjectStore implements ObjectStore {
  /** Tests may change or remove objects here. */
  readonly objects = new Map<string, Uint8Array>();
  readonly deleteMarkers = new Set<string>();
  /** How many delete markers all listings have passed. */
  passedMarkers = 0;
  /**
   * Runs before each call, and returns its fault, if any. A promise delays the call. If it resolves
   * after the timeout, the call has already failed, but still takes effect.
   */
  onCall:
    | ((call: ObjectCall) => ObjectFault | void | Promise<ObjectFault | void>)
    | null
    | undefined;
  readonly #options: MemoryObjectStoreOptions;

  constructor(options: MemoryObjectStoreOptions = {}) {
    this.#options = options;
  }

  put(name: string, parts: readonly Uint8Array[], options: CallOptions): Promise<void> {
    const bytes = new Uint8Array(joinBytes(parts));
    return this.#call({ operation: "put", name }, options, () => {
      this.objects.set(name, bytes);
    });
  }

  get(name: string, options: CallOptions & { readonly range?: ByteRange }): Promise<Uint8Array> {
    return this.#call({ operation: "get", name }, options, (fault) => {
      const stored = this.objects.get(name);
      if (stored === undefined) {
        throw new ObjectStoreError("missing", `The object ${name} does not exist`);
      }
      const { position, length } = options.range ?? { position: 0, length: stored.length };
      const bytes = new Uint8Array(stored.subarray(position, position + length));
      const middle = bytes.length >>> 1;
      if (fault === "corrupt") bytes[middle] = (bytes[middle] ?? 0) ^ 1;
      return fault === "partial" ? bytes.subarray(0, middle) : bytes;
    });
  }

  list(prefix: string, options: CallOptions & ListOptions): Promise<ObjectPage> {
    const { pageLength = 1000 } = this.#options;
    return this.#call({ operation: "list", name: prefix }, options, () => {
      const { objects, deleteMarkers } = this;
      const bucket = { objects, deleteMarkers, pageLength, markersPerPage: 1000 };
      const { page, markerCount } = listPage(bucket, prefix, options);
      this.passedMarkers += markerCount;
      return page;
    });
  }

  delete(name: string, options: CallOptions): Promise<void> {
    return this.#call({ operation: "delete", name }, options, () => {
      this.objects.delete(name);
      this.deleteMarkers.add(name);
    });
  }

  async #call<T>(
    call: ObjectCall,
    { timeoutMs }: CallOptions,
    apply: (fault: ObjectFault | void) => T,
  ): Promise<T> {
    const { timers } = this.#options;
    const errorOf = (kind: ObjectStoreErrorKind, reason: string) =>
      new ObjectStoreError(kind, `Cannot ${call.operation} ${call.name}: ${reason}`);
    const result = (async () => {
      const fault = await this.onCall?.(call);
      if (fault === "hang") return new Promise<never>(() => {});
      if (fault === "missing" || fault === "misconfigured" || fault === "unavailable") {
        throw errorOf(fault, `an injected error (${fault})`);
      }
      const value = apply(fault);
      if (fault === "lose-response") throw errorOf("unavailable", "the response was lost");
      return value;
    })();
    if (timers === undefined || (await within({ timers }, result, timeoutMs))) return result;
    throw errorOf("unavailable", `no response within ${timeoutMs} ms`);
  }
}
