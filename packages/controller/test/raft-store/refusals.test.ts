import { crc32c, isFailure, Prng } from "@sordini/base";
import { type KeyValueStoreErrorCode, KeyValueStoreError } from "@sordini/storage";
import { MemoryKeyValueStoreLocation } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import { type OpenedRaftStore, openRaftStore } from "../../src/raft-store/open.ts";
import { MemoryRaftFiles } from "../memory-raft-files.ts";
import { clusterId, entries, logOf, openDisk, textOf, unit } from "./store-host.ts";

// A store may fail to open because it is locked or the disk is full. That does not mean it is
// corrupt.

/** Returns a disk whose store fails to open while `refusal` is set. */
function newDisk() {
  const rng = new Prng(1);
  const disk = {
    refusal: null as KeyValueStoreErrorCode | null,
    files: new MemoryRaftFiles(rng),
    location: new MemoryKeyValueStoreLocation({
      rng,
      onOpen: () => {
        if (disk.refusal !== null) throw new KeyValueStoreError(disk.refusal, "refused");
      },
    }),
  };
  return disk;
}

async function tenEntries(disk: ReturnType<typeof newDisk>): Promise<void> {
  const { store } = await openDisk(disk);
  const hardState = { term: 2, vote: null };
  await store.persist([unit({ hardState, entries: entries({ from: 1, to: 10, term: 2 }) })]);
  await store.close();
}

const refusals = ["LOCKED", "ENOSPC", "EMFILE", "EACCES", "EROFS", "EIO", "OTHER"] as const;

describe("a store is replaced only if it is proven to be corrupt", () => {
  test.each(refusals)("%s fails the start, and the next start finds all data", async (code) => {
    const disk = newDisk();
    await tenEntries(disk);
    const before = { pairs: disk.location.durable, slots: new Map(disk.files.durable) };
    disk.refusal = code;
    await expect(openDisk(disk)).rejects.toMatchObject({ code });
    expect({ pairs: disk.location.durable, slots: new Map(disk.files.durable) }).toEqual(before);
    disk.refusal = null;
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: true, reason: null, quarantined: [] });
    expect(logOf(opened)).toBe(textOf(1, 10, 2));
  });

  test.each(refusals)(
    "%s fails the start without changes if both slots are missing too",
    async (code) => {
      const disk = newDisk();
      await tenEntries(disk);
      disk.files.durable.clear();
      disk.refusal = code;
      await expect(openDisk(disk)).rejects.toMatchObject({ code });
      expect(disk.files.durable.size).toBe(0);
      disk.refusal = null;
      expect(logOf(await openDisk(disk))).toBe(textOf(1, 10, 2));
    },
  );

  test("a first start on a full disk can be retried", async () => {
    const disk = newDisk();
    disk.refusal = "ENOSPC";
    for (let start = 0; start < 3; start++) {
      await expect(openDisk(disk)).rejects.toMatchObject({ code: "ENOSPC" });
    }
    disk.refusal = null;
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: true, formatted: true, quarantined: [] });
  });

  test("a corrupt store is quarantined and its new path is reported", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    disk.location.failOpening("Corruption: 1 missing files");
    const opened = await openDisk(disk);
    expect(opened).toMatchObject({ canVote: false, quarantined: ["the store.damaged-1"] });
  });
});

describe("a directory that lost both slots and its store", () => {
  const open = async (disk: ReturnType<typeof newDisk>): Promise<OpenedRaftStore> => {
    const opened = await openRaftStore({ ...disk, crc32c, rng: new Prng(5), clusterId });
    if (isFailure<OpenedRaftStore>(opened)) throw new Error(opened.message);
    return opened;
  };

  test("cannot vote, because a single voter would start an empty cluster", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    disk.files.durable.clear();
    disk.location.failOpening("Corruption: 1 missing files");
    const opened = await open(disk);
    expect(opened).toMatchObject({ formatted: true, canVote: false });
    expect(opened.quarantined).toEqual(["the store.damaged-1"]);
    await opened.store.close();
    expect(await open(disk)).toMatchObject({ formatted: false, canVote: false });
  });

  test.each(["before-recovery-now", "recovered-now", "log.damaged-now"])(
    "cannot vote if it contains the leftover %s",
    async (name) => {
      const disk = newDisk();
      disk.files.durable.set(name, Uint8Array.of());
      expect(await open(disk)).toMatchObject({ formatted: true, canVote: false });
    },
  );

  test("quarantines its snapshots", async () => {
    const disk = newDisk();
    await tenEntries(disk);
    const { store } = await open(disk);
    const voters = [{ nodeId: 1, directoryId: null }];
    await store.writeSnapshot({ index: 6, term: 2, voters }, Uint8Array.of(1));
    await store.close();
    for (const name of ["raft-state-0", "raft-state-1"]) disk.files.durable.delete(name);
    disk.location.loseStore();
    expect(await open(disk)).toMatchObject({ formatted: true, canVote: false });
    expect([...disk.files.durable.keys()].join()).toMatch(/snapshot-0+6-0+2\.damaged-1/);
  });
});
