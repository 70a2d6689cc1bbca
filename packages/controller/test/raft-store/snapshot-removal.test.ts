import { utf8Encode } from "@sordini/base";
import { expect, test, vi } from "vitest";
import { DiskQueue } from "../../src/raft-node/disk-queue.ts";
import { snapshotIdOf } from "../../src/raft-store/snapshot-file.ts";
import { entries, newDisk, openDisk, unit } from "./store-host.ts";

const self = { nodeId: 1, directoryId: "BBBBBBBBBBBBBBBBBBBBBA" };

/** Compacts to the last of three snapshots, and holds the removals until `gate` settles. */
async function startCompaction() {
  const disk = newDisk();
  const { store } = await openDisk(disk);
  const hardState = { term: 1, vote: null };
  await store.persist([unit({ hardState, entries: entries({ from: 1, to: 3, term: 1 }) })]);
  const write = (index: number) =>
    store.writeSnapshot({ index, term: 1, voters: [self] }, utf8Encode("state"));
  for (const index of [1, 2, 3]) await write(index);
  const gate = Promise.withResolvers<void>();
  const remove = vi.spyOn(disk.files, "remove").mockImplementation(async (name) => {
    await gate.promise;
    disk.files.durable.delete(name);
  });
  const persisted: number[] = [];
  const failures: unknown[] = [];
  const queue = new DiskQueue(store, {
    onPersisted: (sequence) => void persisted.push(sequence),
    onRepaired: () => undefined,
    onFailure: (error) => void failures.push(error),
  });
  queue.compactTo(3);
  await vi.waitUntil(() => remove.mock.calls.length > 0);
  const snapshots = () =>
    [...disk.files.durable.keys()].flatMap((name) => snapshotIdOf(name)?.index ?? []);
  return { store, queue, gate, write, persisted, failures, snapshots };
}

test("a vote does not wait for the removal of old snapshots (I76)", async () => {
  const { store, queue, gate, persisted, snapshots } = await startCompaction();
  queue.persist(unit({ sequence: 2, hardState: { term: 2, vote: self } }), 3);
  await expect.poll(() => persisted).toEqual([2]);
  gate.resolve();
  await store.close();
  expect(snapshots()).toEqual([3]);
});

test("a snapshot that is written again is not removed", async () => {
  const { store, gate, write, snapshots } = await startCompaction();
  await write(2);
  gate.resolve();
  await store.close();
  expect(snapshots()).toEqual([2, 3]);
});

test("a failed removal is reported as a disk failure (I26)", async () => {
  const { gate, failures } = await startCompaction();
  const error = new Error("EIO");
  gate.reject(error);
  await expect.poll(() => failures).toEqual([error]);
});
