import { assert } from "@sordini/base";
import {
  compareKeys,
  type KeyRange,
  type KeyValue,
  type KeyValueStore,
  KeyValueStoreError,
  type KeyValueStoreErrorCode,
  type KeyValueStoreLocation,
} from "@sordini/storage";

/** One contract test. `run` receives an empty location and rejects if the contract is violated. */
export interface KeyValueContractTest {
  readonly name: string;
  readonly run: (location: KeyValueStoreLocation) => Promise<void>;
}

/**
 * The tests that every implementation of the key-value port must pass, in addition to
 * `runRandomKeyValueOperations`. They do not depend on a test framework.
 */
export const keyValueStoreContractTests: readonly KeyValueContractTest[] = [
  { name: "a missing store is created only on request", run: missingStore },
  { name: "a store can be opened only once at a time", run: openedTwice },
  { name: "a closed store rejects everything except close", run: closedStore },
  { name: "quarantining a store leaves its location empty", run: quarantinedStore },
  { name: "the store copies keys and values, and returns them unchanged", run: copiedBytes },
  { name: "batches take effect in the order of their calls", run: orderOfBatches },
  { name: "a range is in byte order, includes its start and excludes its end", run: byteOrder },
  { name: "a range is a snapshot taken at the time of the call", run: iterateSnapshot },
];

async function missingStore(location: KeyValueStoreLocation): Promise<void> {
  assert((await location.open({ createIfMissing: false })) === null, "opened a missing store");
  await (await mustOpen(location)).close();
  const store = await location.open({ createIfMissing: false });
  assert(store !== null, "a created store was not found again");
  await store.close();
}

async function openedTwice(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  await mustFail("a second open", "LOCKED", () => location.open({ createIfMissing: false }));
  await store.batch([{ kind: "put", key: bytes(1), value: bytes(2) }]);
  assert(equal(await store.get(bytes(1)), bytes(2)), "a refused open disturbed the store");
  await store.close();
}

async function closedStore(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  await store.close();
  await store.close();
  await mustFail("get", "CLOSED", () => store.get(bytes(1)));
  await mustFail("batch", "CLOSED", () => store.batch([{ kind: "delete", key: bytes(1) }]));
  await mustFail("iterate", "CLOSED", () => collect(store, everything));
}

async function quarantinedStore(location: KeyValueStoreLocation): Promise<void> {
  assert((await location.quarantine()) === null, "quarantined a missing store");
  const names = new Set<string>();
  for (const value of [2, 3]) {
    const store = await mustOpen(location);
    await store.batch([{ kind: "put", key: bytes(1), value: bytes(value) }]);
    await store.close();
    const name = await location.quarantine();
    assert(name !== null && !names.has(name), `${name} is not a new name`);
    names.add(name);
    assert((await location.open({ createIfMissing: false })) === null, "the store is still there");
  }
  assert((await location.quarantine()) === null, "quarantined the store twice");
}

async function copiedBytes(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  const key = bytes(1, 2, 3);
  const value = bytes(7, 0, 255);
  const written = store.batch([
    { kind: "put", key, value },
    { kind: "put", key: bytes(9), value: bytes() },
  ]);
  await written;
  key.fill(0);
  value.fill(0);
  assert(equal(await store.get(bytes(1, 2, 3)), bytes(7, 0, 255)), "a value changed");
  assert(equal(await store.get(bytes(9)), bytes()), "an empty value was not returned");
  assert((await store.get(bytes(1, 2))) === undefined, "a key was found by its prefix");
  await store.close();
}

async function orderOfBatches(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  for (let round = 0; round < 100; round++) {
    const values = [1, 2, 3, 4].map((n) => bytes(round, n));
    const batches = values.map((value) => store.batch([{ kind: "put", key: bytes(1), value }]));
    await Promise.all(batches);
    assert(equal(await store.get(bytes(1)), bytes(round, 4)), "a batch overtook another");
  }
  const last = store.batch([{ kind: "put", key: bytes(1), value: bytes(5) }]);
  await store.close();
  await last;
  const reopened = await mustOpen(location);
  assert(equal(await reopened.get(bytes(1)), bytes(5)), "close lost an in-flight batch");
  await reopened.close();
}

async function byteOrder(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  const keys = [bytes(255), bytes(1, 0), bytes(128), bytes(1), bytes(2), bytes(0)];
  await store.batch(keys.map((key) => ({ kind: "put", key, value: key })));
  const found = await collect(store, { from: bytes(1), end: bytes(255) });
  const expected = [bytes(1), bytes(1, 0), bytes(2), bytes(128)];
  assertSame(
    found,
    expected.map((key) => ({ key, value: key })),
  );
  assertSame(await collect(store, { from: bytes(3), end: bytes(3) }), []);
  await store.close();
}

async function iterateSnapshot(location: KeyValueStoreLocation): Promise<void> {
  const store = await mustOpen(location);
  const pairs = [1, 2, 3].map((n) => ({ key: bytes(n), value: bytes(n) }));
  await store.batch(pairs.map((pair) => ({ kind: "put", ...pair })));
  const seen: KeyValue[] = [];
  for await (const pair of store.iterate(everything)) {
    if (seen.length === 0) {
      await store.batch([
        { kind: "delete", key: bytes(2) },
        { kind: "put", key: bytes(4), value: bytes(4) },
      ]);
    }
    seen.push(pair);
  }
  assertSame(seen, pairs);
  await store.close();
}

const everything: KeyRange = { from: bytes(), end: bytes(255, 255) };

function bytes(...values: number[]): Uint8Array {
  return Uint8Array.from(values);
}

async function mustOpen(location: KeyValueStoreLocation): Promise<KeyValueStore> {
  const store = await location.open({ createIfMissing: true });
  assert(store !== null, "open with createIfMissing returned no store");
  return store;
}

async function mustFail(
  what: string,
  code: KeyValueStoreErrorCode,
  action: () => Promise<unknown>,
): Promise<void> {
  try {
    await action();
  } catch (error) {
    assert(error instanceof KeyValueStoreError, `${what} threw ${String(error)}`);
    assert(error.code === code, `${what} failed with ${error.code}, not ${code}`);
    return;
  }
  assert(false, `${what} should have thrown a KeyValueStoreError`);
}

async function collect(store: KeyValueStore, range: KeyRange): Promise<KeyValue[]> {
  const pairs: KeyValue[] = [];
  for await (const pair of store.iterate(range)) pairs.push(pair);
  return pairs;
}

function assertSame(found: readonly KeyValue[], expected: readonly KeyValue[]): void {
  const same =
    found.length === expected.length &&
    found.every((pair, i) => {
      const other = expected[i] as KeyValue;
      return equal(pair.key, other.key) && equal(pair.value, other.value);
    });
  assert(same, `found ${describe(found)}, expected ${describe(expected)}`);
}

function equal(a: Uint8Array | undefined, b: Uint8Array): boolean {
  return a !== undefined && compareKeys(a, b) === 0;
}

function describe(pairs: readonly KeyValue[]): string {
  return pairs.map(({ key, value }) => `${key.join(".")}=${value.join(".")}`).join(" ");
}
