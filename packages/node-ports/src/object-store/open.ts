import { abortable } from "@sordini/base";
import { type CallOptions, type ObjectStore, ObjectStoreError } from "@sordini/object-storage";
import type { Explanation, StoreDriver } from "./driver.ts";
import { parseStoreUrl } from "./location.ts";

/**
 * Returns the store at `file:///DIRECTORY` or `s3://BUCKET/PREFIX?endpoint=URL&region=NAME`. It
 * loads its code and connects on first use, and need not be closed. Throws an ObjectStoreError of
 * the kind `misconfigured` if the URL is invalid.
 */
export function openObjectStore(url: string): ObjectStore {
  const location = parseStoreUrl(url);
  const load = async (): Promise<StoreDriver> =>
    "directory" in location
      ? new (await import("./file-driver.ts")).FileDriver(location.directory)
      : new (await import("./s3-driver.ts")).S3Driver(location);
  let loading: Promise<StoreDriver> | undefined;
  // A directory serves its calls in order, so each response restarts the timeouts of the others.
  // Otherwise six of 16 puts that take a second each would fail, although the store works.
  const queuedTimers = new Set<NodeJS.Timeout>();
  const call = async <T>(
    [operation, name]: readonly [keyof ObjectStore, string],
    { timeoutMs }: CallOptions,
    action: (driver: StoreDriver, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const timeout = new AbortController();
    const timer = setTimeout(() => {
      timeout.abort(new ObjectStoreError("unavailable", `timed out after ${timeoutMs} ms`));
    }, timeoutMs);
    if ("directory" in location) queuedTimers.add(timer);
    let driver: StoreDriver | undefined;
    try {
      validateName(operation === "list" ? `${name}*` : name);
      loading ??= load();
      driver = await abortable(loading, timeout.signal);
      return await abortable(action(driver, timeout.signal), timeout.signal);
    } catch (cause) {
      if (driver === undefined && !(cause instanceof ObjectStoreError)) loading = undefined;
      const { kind, message } = explain(cause as Error, driver);
      const text = `Cannot ${operation} "${name}" in ${url}: ${message}`;
      throw new ObjectStoreError(kind, text, { cause });
    } finally {
      clearTimeout(timer);
      queuedTimers.delete(timer);
      const hasResponded = driver !== undefined && !timeout.signal.aborted;
      if (hasResponded) for (const each of queuedTimers) each.refresh();
    }
  };
  return {
    put: (name, parts, options) =>
      call(["put", name], options, (driver, signal) => driver.put(name, parts, signal)),
    get: (name, options) =>
      call(["get", name], options, (driver, signal) => driver.get(name, options.range, signal)),
    list: (prefix, options) =>
      call(["list", prefix], options, (driver, signal) => driver.list(prefix, options, signal)),
    delete: (name, options) =>
      call(["delete", name], options, (driver, signal) => driver.delete(name, signal)),
  };
}

function explain(error: Error, driver: StoreDriver | undefined): Explanation {
  if (driver !== undefined) return driver.explain(error);
  return error instanceof ObjectStoreError
    ? error
    : { kind: "unavailable", message: error.message };
}

/** Throws if a name could lead out of the store's root. Names also come from stored documents. */
function validateName(name: string): void {
  if (name.split("/").every((part) => /^[^.\\][^\\]*$/.test(part))) return;
  throw new ObjectStoreError(
    "misconfigured",
    "no part of a name may be empty, begin with a dot or contain a backslash",
  );
}
