import { crc32c, isFailure, Prng, utf8Decode, utf8Encode, viewOf } from "@sordini/base";
import { assert, property, integer, nat } from "fast-check";
import { MemoryFiles, MemoryKeyValueStoreLocation } from "@sordini/storage-testing";
import { describe, expect, inject, test, vi } from "vitest";
import { entryKey, stateKey } from "../../src/raft-store/keys.ts";
import { type OpenedRaftStore, openRaftStore } from "../../src/raft-store/open.ts";
import { DirectoryRaftFiles } from "../../src/raft-store/raft-files.ts";
import { MemoryRaftFiles } from "../memory-raft-files.ts";
import {
  clusterId,
  crashingDisk,
  type Disk,
  entries,
  logOf,
  newDisk,
  openDisk,
  runUntilCrash,
  textOf,
  unit,
} from "./store-host.ts";

const self = { nodeId: 1, directoryId: "BBBBBBBBBBBBBBBBBBBBBA" };
const voters = [self];

/** Writes a vote and ten entries of term 2, and closes the store. */
async function tenEntries(disk: Disk): Promise<void> {
  const { store } = await openDisk(disk);
  await store.persist([unit({ hardState: { term: 2, vote: self } })]);
  for (let from = 1; from <= 9; from += 3) {
    await store.persist([unit({ entries: entries({ from, to: from + 2, term: 2 }) })]);
  }
  await store.persist([unit({ entries: entries({ from: 10, to: 10, term: 2 }) })]);
  await store.close();
}

describe("an intact store", () => {
  test("formats an empty directory with a new id (I14)", async () => {
    const first = await openDisk(newDisk());
    expect(first).toMatchObject({ canVote: true, reason: null, formatted: true });
    expect(first.recovered).toEqual({
      hardState: { term: 0, vote: null },
      snapshot: null,
      terms: [],
      lastIndex: 0,
      voters: [],
    });
  });

  test("returns everything that was persisted", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: true, formatted: false });
    expect(opened.recovered.hardState).toEqual({ term: 2, vote: self });
    expect(opened.recovered.terms).toEqual([{ epoch: 2, start: 1 }]);
    expect(logOf(opened)).toBe(textOf(1, 10, 2));
  });

  test("of a newer format version is refused and left unchanged", async () => {
    const { location } = newDisk();
    const files = new MemoryRaftFiles(new Prng(1));
    await tenEntries({ location, files });
    for (const slot of files.durable.values()) {
      const view = viewOf(slot);
      view.setInt16(10, 4); // The version follows the checksum, the length and the magic number.
      view.setUint32(0, crc32c(slot.subarray(4, view.getInt16(4))));
    }
    const before = structuredClone(files.durable);
    await expect(openDisk({ location, files })).rejects.toThrow("has format version 4");
    expect(files.durable).toEqual(before);
  });

  test("closes only after a snapshot write in progress has finished", async () => {
    const { promise: sync, resolve } = Promise.withResolvers<void>();
    let isSlow = false;
    const { location } = newDisk();
    const files = new MemoryRaftFiles(new Prng(1), async () => (isSlow ? sync : undefined));
    const { store } = await openDisk({ location, files });
    isSlow = true;
    const ended: string[] = [];
    const snapshot = { index: 1, term: 1, voters };
    const writing = store.writeSnapshot(snapshot, utf8Encode("all")).then(() => ended.push("it"));
    const closing = store.close().then(() => ended.push("the store"));
    await new Promise(setImmediate);
    resolve();
    await Promise.all([writing, closing]);
    expect(ended).toEqual(["it", "the store"]);
  });

  // A node can compact its log up to the leader's snapshot while it writes its own.
  test("compaction does not remove a snapshot that is being verified", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await openDisk(disk);
    await store.writeSnapshot({ index: 8, term: 2, voters }, utf8Encode("the leader's"));
    const { promise: isCompacted, resolve } = Promise.withResolvers<void>();
    const read = disk.files.read.bind(disk.files);
    vi.spyOn(disk.files, "read").mockImplementation((name) => isCompacted.then(() => read(name)));
    const writing = store.writeSnapshot({ index: 6, term: 2, voters }, utf8Encode("its own"));
    await expect.poll(() => disk.files.durable.size).toBe(4); // two slots, two snapshots
    await store.compactTo(8);
    resolve();
    await writing;
  });

  test("applies the writes of one batch in order", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await openDisk(disk);
    await store.persist([
      unit({ hardState: { term: 3, vote: null } }),
      unit({ truncateFrom: 5, entries: entries({ from: 5, to: 8, term: 3 }) }),
      unit({ truncateFrom: 8, entries: entries({ from: 8, to: 8, term: 3 }) }),
    ]);
    await store.close();
    const opened = await openDisk(disk);
    expect(logOf(opened)).toBe(`${textOf(1, 4, 2)} ${textOf(5, 8, 3)}`);
    expect(opened.canVote).toBe(true);
    expect(opened.recovered.hardState.term).toBe(3); // B11: truncation never lowers the term
  });

  // The store's generation must not choose the slot, because it is one ahead after the first
  // failure. The second failure would destroy the only valid slot, and the vote with it.
  test("keeps a valid slot when several starts fail while writing a slot", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const write = disk.files.write.bind(disk.files);
    disk.files.write = async (name) => {
      // The file is truncated, and then the disk is full.
      disk.files.durable.set(name, new Uint8Array());
      throw new Error("no space left on device");
    };
    for (let start = 0; start < 5; start++) {
      await expect(openDisk(disk)).rejects.toThrow("no space left");
      disk.location.crash();
    }
    disk.files.write = write;
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: true, reason: null });
    expect(logOf(opened)).toBe(textOf(1, 10, 2));
  });

  // If the log were compacted to a snapshot that is only in the page cache, the next power loss
  // would destroy the snapshot too.
  test("a snapshot whose writer was killed becomes durable before it is relied on", async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const rng = new Prng(seed);
      const location = new MemoryKeyValueStoreLocation({ rng });
      let disk = new MemoryFiles();
      const open = async () => {
        const files = new DirectoryRaftFiles(disk, "/raft");
        const opened = await openRaftStore({ location, files, crc32c, rng, clusterId });
        if (isFailure<OpenedRaftStore>(opened)) throw new Error(opened.message);
        return opened;
      };
      const { store } = await open();
      const hardState = { term: 2, vote: null };
      const ten = entries({ from: 1, to: 10, term: 2 });
      await store.persist([unit({ hardState, entries: ten })]);
      disk.onOperation = ({ kind }) => (kind === "sync" ? new Promise(() => undefined) : undefined);
      void store.writeSnapshot({ index: 6, term: 2, voters }, utf8Encode("six"));
      await new Promise((resolve) => setImmediate(resolve));
      disk = disk.kill();
      location.crash();
      await open();
      disk = disk.losePower(rng);
      location.crash();
      const opened = await open();
      expect(opened).toMatchObject({ canVote: true, reason: null });
      expect(opened.recovered).toMatchObject({ lastIndex: 10, snapshot: { index: 6 } });
    }
  });

  test("another cluster's directory is refused", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const other = { ...disk, crc32c, rng: new Prng(1), clusterId: "CCCCCCCCCCCCCCCCCCCCCA" };
    const refused = await openRaftStore(other);
    expect(isFailure(refused) && refused.error).toBe("INCONSISTENT_CLUSTER_ID");
    expect((await openDisk(disk)).canVote).toBe(true);
  });

  test("compacts only to an existing snapshot and continues after it (I9, B20)", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await openDisk(disk);
    await expect(store.compactTo(6)).rejects.toThrow("I9");
    await store.writeSnapshot({ index: 6, term: 2, voters }, utf8Encode("six"));
    await store.compactTo(6);
    await store.persist([unit({ entries: entries({ from: 11, to: 12, term: 2 }) })]);
    await store.close();
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: true });
    expect(opened.recovered.snapshot).toEqual({ index: 6, term: 2, voters });
    expect(utf8Decode(opened.snapshotPayload ?? new Uint8Array())).toBe("six");
    expect(logOf(opened)).toBe(textOf(7, 12, 2));
  });

  test("drops all older entries when the log restarts after a leader's snapshot", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await openDisk(disk);
    await store.persist([unit({ hardState: { term: 5, vote: null } })]);
    await store.writeSnapshot({ index: 40, term: 4, voters }, utf8Encode("forty"));
    await store.persist([
      unit({ restartAfter: { index: 40, term: 4 } }),
      unit({ entries: entries({ from: 41, to: 42, term: 5 }) }),
    ]);
    await store.close();
    const opened = await openDisk(disk);
    expect(opened.canVote).toBe(true);
    expect(opened.recovered.snapshot?.index).toBe(40);
    expect(logOf(opened)).toBe(textOf(41, 42, 5));
  });
});

describe("corruption of synced entries is reported and disables voting (I13)", () => {
  const corruptions: readonly [string, (disk: Disk) => void, string, RegExp][] = [
    [
      "a gap",
      ({ location }) => location.loseKeys({ from: entryKey(4), end: entryKey(7) }),
      textOf(1, 3, 2),
      /entry 4 of 10: it is missing/,
    ],
    [
      "a missing key",
      ({ location }) => location.loseKey(entryKey(10)),
      textOf(1, 9, 2),
      /entry 10 of 10/,
    ],
    ["an empty store", ({ location }) => location.loseContent(), "", /state record is missing/],
    ["no store (CURRENT is gone)", ({ location }) => location.loseStore(), "", /store is missing/],
    [
      "a store that does not open",
      ({ location }) => location.failOpening("Corruption: 1 missing files"),
      "",
      /Corruption: 1 missing files/,
    ],
    [
      "a lost state",
      ({ location }) => location.loseKey(stateKey),
      textOf(1, 10, 2),
      /record is missing/,
    ],
    [
      "a value that was swapped",
      ({ location }) => location.replaceValue(entryKey(2), Uint8Array.of(1, 2, 3, 4)),
      textOf(1, 1, 2),
      /entry 2 of 10: wrong checksum/,
    ],
  ];
  for (const [name, corrupt, kept, reason] of corruptions) {
    test(name, async () => {
      const disk = newDisk();
      await tenEntries(disk);
      corrupt(disk);
      const opened = await openDisk(disk);
      expect(opened.canVote).toBe(false);
      expect(opened.reason).toMatch(reason);
      expect(logOf(opened)).toBe(kept);
      expect(opened.recovered.hardState).toEqual({ term: 2, vote: self });
      await opened.store.close();
      await checkStaysWithoutVoteUntilRepaired(disk);
    });
  }

  async function checkStaysWithoutVoteUntilRepaired(disk: Disk): Promise<void> {
    const again = await openDisk(disk);
    expect(again.canVote).toBe(false);
    expect(again.reason).toMatch(/up to entry 10/);
    await again.store.markRepaired();
    await again.store.close();
    expect(await openDisk(disk)).toMatchObject({ canVote: true, reason: null });
  }

  test("an older copy of the store (B42)", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const old = newDisk();
    await tenEntries(old);
    const { store } = await openDisk(disk);
    await store.persist([unit({ entries: entries({ from: 11, to: 12, term: 2 }) })]);
    await store.close();
    const opened = await openDisk({ location: old.location, files: disk.files });
    expect(opened).toMatchObject({ canVote: false });
    expect(opened.reason).toMatch(/has lost writes/);
  });

  test("a corrupt only snapshot, which makes the entries after it unusable", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await openDisk(disk);
    await store.writeSnapshot({ index: 6, term: 2, voters }, utf8Encode("six"));
    await store.compactTo(6);
    await store.close();
    for (const [name, bytes] of disk.files.durable) {
      if (name.startsWith("snapshot")) bytes[40] = (bytes[40] as number) ^ 1;
    }
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: false });
    expect(opened.recovered).toMatchObject({ snapshot: null, lastIndex: 0 });
    expect(opened.reason).toMatch(/no snapshot covers the start of the log.*wrong checksum/);
  });
});

describe("the slots", () => {
  test("either slot is recovered from the store if it is lost or corrupt (B42)", async () => {
    for (const slot of ["raft-state-0", "raft-state-1"]) {
      for (const corrupt of ["lose", "flip"]) {
        const disk = newDisk();
        await tenEntries(disk);
        const bytes = disk.files.durable.get(slot) as Uint8Array;
        if (corrupt === "lose") disk.files.durable.delete(slot);
        else bytes[30] = (bytes[30] as number) ^ 4;
        const opened = await openDisk(disk);
        expect(opened).toMatchObject({ canVote: true, reason: null });
        expect(logOf(opened)).toBe(textOf(1, 10, 2));
        expect(opened.recovered.hardState).toEqual({ term: 2, vote: self });
        await opened.store.close();
        expect(disk.files.durable.size).toBe(2);
      }
    }
  });

  test("a directory that lost both slots never votes again", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    disk.files.durable.clear();
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: false, formatted: false });
    expect(opened.reason).toMatch(/raft-state-0 is missing.*never vote again/);
    expect(logOf(opened)).toBe(textOf(1, 10, 2));
    await opened.store.markRepaired();
    await opened.store.close();
    expect((await openDisk(disk)).canVote).toBe(false);
  });

  test("a directory that lost one slot and the store never votes again", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    disk.files.durable.delete("raft-state-1");
    disk.location.loseContent();
    expect((await openDisk(disk)).reason).toMatch(/never vote again/);
  });

  test("a directory that lost everything gets a new id (I14)", async () => {
    const disk = newDisk();
    const { store } = await openDisk(disk);
    await store.close();
    disk.files.durable.clear();
    disk.location.loseStore();
    const rng = new Prng(77);
    const opened = await openRaftStore({ ...disk, crc32c, rng, clusterId });
    if (isFailure(opened)) throw new Error(opened.message);
    expect(opened.formatted).toBe(true);
    expect(opened.store.directoryId).not.toBe(store.directoryId);
  });
});

describe("properties", () => {
  test("a flipped bit never leaves a node voting with a shortened log (B41)", async () => {
    const pristine = newDisk();
    await tenEntries(pristine);
    const key = (n: number) => (n === 0 ? stateKey : entryKey(n));
    await assert(
      property(integer({ min: 0, max: 10 }), nat(10_000), async (n, position) => {
        const disk = newDisk();
        await tenEntries(disk);
        await flipBit(disk, key(n), position);
        const opened = await openDisk(disk);
        const whole = logOf(opened) === textOf(1, 10, 2);
        expect(opened.canVote ? whole : opened.reason !== null).toBe(true);
        await opened.store.close();
      }),
      { numRuns: 100 * inject("runsFactor") },
    );
  });

  async function flipBit({ location }: Disk, key: Uint8Array, position: number): Promise<void> {
    const keyValues = await location.open({ createIfMissing: false });
    const value = (await keyValues?.get(key)) as Uint8Array;
    await keyValues?.close();
    const at = position % value.length;
    value[at] = (value[at] as number) ^ (1 << (position % 8));
    location.replaceValue(key, value);
  }

  test("a crash at any write keeps all persisted entries and the vote (B21, B42)", async () => {
    for (let seed = 0; seed < 60; seed++) {
      const rng = new Prng(seed);
      const steps = { left: seed };
      const disk = crashingDisk(rng, steps);
      const persisted = await runUntilCrash(disk);
      disk.location.crash();
      disk.files.crash();
      steps.left = Number.POSITIVE_INFINITY;
      const opened = await openDisk(disk);
      expect(opened).toMatchObject({ canVote: true, reason: null });
      expect(opened.recovered.hardState.term).toBeGreaterThanOrEqual(persisted.term);
      expect(opened.recovered.lastIndex).toBeGreaterThanOrEqual(persisted.index);
      await opened.store.close();
    }
  });
});

test.each([
  { leadershipId: 7, terms: [{ epoch: 2, start: 3, leadershipId: 7 }] },
  { leadershipId: 8, terms: [] },
])(
  "only entries of a snapshot's leadership continue it ($leadershipId)",
  async ({ leadershipId, terms }) => {
    const disk = newDisk();
    const { store } = await openDisk(disk);
    const log = entries({ from: 1, to: 4, term: 2 }).map((entry) => ({
      ...entry,
      leadershipId: 7,
    }));
    await store.persist([unit({ hardState: { term: 2, vote: null }, entries: log })]);
    const snapshot = { index: 2, term: 2, leadershipId, voters };
    await store.writeSnapshot(snapshot, utf8Encode("two"));
    await store.close();
    expect((await openDisk(disk)).recovered).toMatchObject({ snapshot, terms });
  },
);
