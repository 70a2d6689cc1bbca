import { Prng } from "@sordini/base";
import {
  keyValueStoreContractTests,
  runRandomKeyValueOperations,
  MemoryKeyValueStoreLocation,
} from "@sordini/storage-testing";
import { property, assert as check, integer, nat } from "fast-check";
import { describe, expect, test } from "vitest";
import { type KeyValueStore, KeyValueStoreError } from "../src/ports/key-value.ts";

const key = (n: number) => Uint8Array.of(n);

describe("MemoryKeyValueStoreLocation passes the contract tests", () => {
  for (const { name, run } of keyValueStoreContractTests) {
    test(name, () => run(new MemoryKeyValueStoreLocation({ rng: new Prng(1) })));
  }

  test("random operations with kills match a sorted map", async () => {
    await check(
      property(nat(), integer({ min: 1, max: 80 }), async (seed, steps) => {
        const location = new MemoryKeyValueStoreLocation({ rng: new Prng(seed) });
        const kill = async () => {
          location.crash();
          return location;
        };
        await runRandomKeyValueOperations({ location, kill }, { seed, steps });
      }),
      { numRuns: 200 },
    );
  });
});

async function filled(location: MemoryKeyValueStoreLocation): Promise<KeyValueStore> {
  const store = await location.open({ createIfMissing: true });
  if (store === null) throw new Error("no store");
  await store.batch([1, 2, 3, 4].map((n) => ({ kind: "put", key: key(n), value: key(n) })));
  return store;
}

async function keysAfterReopen(location: MemoryKeyValueStoreLocation): Promise<number[] | null> {
  const store = await location.open({ createIfMissing: false });
  if (store === null) return null;
  const keys: number[] = [];
  for await (const pair of store.iterate({ from: key(0), end: key(255) })) {
    keys.push(pair.key[0] as number);
  }
  return keys;
}

describe("a crash", () => {
  test("keeps the synced batches and a prefix of the unsynced ones", async () => {
    const survivors = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const location = new MemoryKeyValueStoreLocation({ rng: new Prng(seed) });
      const store = await filled(location);
      const lost = [
        store.batch([
          { kind: "put", key: key(5), value: key(5) },
          { kind: "delete", key: key(1) },
        ]),
        store.batch([{ kind: "put", key: key(6), value: key(6) }]),
      ];
      location.crash();
      await Promise.allSettled(lost);
      survivors.add(String(await keysAfterReopen(location)));
    }
    expect([...survivors].sort()).toEqual(["1,2,3,4", "2,3,4,5", "2,3,4,5,6"]);
  });
});

test("a store that failed to write can be closed and opened again", async () => {
  let isFailing = false;
  const sync = async () => {
    if (isFailing) throw new KeyValueStoreError("EIO", "the disk is failing");
  };
  const location = new MemoryKeyValueStoreLocation({ rng: new Prng(1), sync });
  const store = await filled(location);
  isFailing = true;
  const batch = store.batch([{ kind: "delete", key: key(1) }]);
  await expect(batch).rejects.toThrow("the disk is failing");
  isFailing = false;
  await expect(store.batch([])).rejects.toThrow("the disk is failing");
  await store.close();
  expect(await keysAfterReopen(location)).toEqual([1, 2, 3, 4]);
});

describe("LevelDB's failure modes", () => {
  const faults: readonly [
    string,
    (location: MemoryKeyValueStoreLocation) => void,
    number[] | null,
  ][] = [
    ["a gap", (location) => location.loseKeys({ from: key(2), end: key(4) }), [1, 4]],
    ["a missing key", (location) => location.loseKey(key(3)), [1, 2, 4]],
    ["an empty store", (location) => location.loseContent(), []],
    ["no store", (location) => location.loseStore(), null],
  ];
  for (const [name, inject, expected] of faults) {
    test(name, async () => {
      const location = new MemoryKeyValueStoreLocation({ rng: new Prng(1) });
      await (await filled(location)).close();
      inject(location);
      expect(await keysAfterReopen(location)).toEqual(expected);
    });
  }

  test("a store that does not open", async () => {
    const location = new MemoryKeyValueStoreLocation({ rng: new Prng(1) });
    await (await filled(location)).close();
    location.failOpening("Corruption: 1 missing files");
    await expect(location.open({ createIfMissing: false })).rejects.toThrow("1 missing files");
  });
});
