import { crc32c } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import type { StoreState } from "@sordini/metadata";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { describe, expect, test, vi } from "vitest";
import {
  backupNamesOf,
  emptyLossReport,
  getBackup,
  getLossReport,
  getOldestBackupMs,
  listAll,
  listBackupEntries,
  listClusterIds,
  noteOldestBackup,
  type ObjectPage,
  putLossReport,
} from "../src/format/index.ts";
import {
  generationNameOf,
  listGenerations,
  nextGenerationOf,
  standingOf,
} from "../src/ownership/generations.ts";
import { chooseBackup } from "../src/restore/choose.ts";
import { startReconciled } from "./reconciled-cluster.ts";

const dayMs = 86_400_000;
/** Each pass of the reconciler lists all backups. */
const onePass = { collectGraceMs: dayMs };
const base = nextGenerationOf(null, []) - 1;
const generationOf = (generation: number) => ({ generation, storeId: "s", token: `${generation}` });
const stateAt = (generation: number) =>
  ({ ...generationOf(generation), validFrom: 1 }) as StoreState;

describe("generations", () => {
  test("a listing passes few markers, and still finds every later generation", async () => {
    const store = new MemoryObjectStore();
    const nameOf = (generation: number) => generationNameOf("c", generationOf(generation));
    for (let count = 1; count < 3000; count++) {
      store.deleteMarkers.add(nameOf(count)).add(nameOf(base + count));
    }
    store.objects.set(nameOf(base + 3000), new Uint8Array());
    const standingAt = async (generation: number) => {
      const state = stateAt(generation);
      return standingOf(state, await listGenerations({ store, crc32c }, "c", state));
    };
    expect(await standingAt(base + 3000)).toBe("current");
    expect(store.passedMarkers).toBeLessThan(20);
    for (const earlier of [99, base + 99]) expect(await standingAt(earlier)).toBe("foreign");
  });

  test("an earlier generation of another store is found too", async () => {
    const store = new MemoryObjectStore();
    const other = { ...generationOf(base + 5), storeId: "other" };
    store.objects.set(generationNameOf("c", other), new Uint8Array());
    expect(await listGenerations({ store, crc32c }, "c", stateAt(base + 900))).toEqual([other]);
  });

  test.each([
    [39, "missing"],
    [40, "pending"],
    [41, "foreign"],
    [42, "foreign"],
  ])("once the short number 40 has a long successor, %i is %s", (stored, standing) => {
    const next = nextGenerationOf(stateAt(40), [generationOf(40)]);
    expect(standingOf(stateAt(next), [generationOf(stored)])).toBe(standing);
  });

  test("a cluster with short numbers continues, and deletes them", async () => {
    const { cluster, store, time, restart, backUp } = await startReconciled();
    const { controller, clusterId } = cluster;
    const names = () => [...store.objects.keys()].filter((name) => name.includes("/generations/"));
    await cluster.shutdown(1);
    const state = { ...controller.image.remote.state!, generation: 100, validFrom: 1 };
    controller.commit([{ kind: "objectStoreSet", v: 1, state }]);
    for (const name of names()) store.objects.delete(name);
    for (const generation of [99, 100]) {
      store.objects.set(generationNameOf(clusterId, { ...state, generation }), new Uint8Array());
    }
    await cluster.startBroker(1);
    await restart(1, store);
    for (let count = 0; count < 20; count++) await backUp();
    await time.advance(2000);
    expect(controller.image.remote.state).toMatchObject({ validFrom: 1 });
    expect(names()).toEqual(Array(2).fill(expect.stringMatching(/\/\d{15}\./)));
  });
});

describe("backups", () => {
  test("neither a backup nor a restore passes the markers of expired ones", async () => {
    const { cluster, store, time, ports, backUp, ids } = await startReconciled(onePass);
    const { clusterId } = cluster;
    const first = await backUp("a=1");
    for (let count = 1; count <= 2500; count++) {
      const id = `${first.createdAtMs - dayMs - count}-00000000`;
      store.deleteMarkers.add(backupNamesOf({ clusterId, id }).document);
      store.deleteMarkers.add(generationNameOf(clusterId, generationOf(count)));
    }
    expect(await ids()).toEqual([first.id]);
    await time.advance(3000);
    store.passedMarkers = 0;
    const second = await backUp("a=2");
    expect(await chooseBackup(ports, {})).toMatchObject({ id: second.id });
    await time.advance(1000);
    expect(await ids()).toEqual([first.id, second.id]);
    expect(store.passedMarkers).toBeLessThan(100);
  });

  test("the oldest one is noted once a day, and unfinished earlier ones stay listed", async () => {
    const ports = { store: new MemoryObjectStore(), crc32c };
    for (const day of [100, 100.5, 101, 99]) {
      await noteOldestBackup(ports, { clusterId: "c", createdAtMs: day * dayMs });
    }
    expect(ports.store.objects.size).toBe(2);
    expect(await getOldestBackupMs(ports, "c")).toBe(101 * dayMs);
    const id = `${String(100 * dayMs).padStart(13, "0")}-00000000`;
    ports.store.objects.set(backupNamesOf({ clusterId: "c", id }).document, new Uint8Array());
    expect(await listBackupEntries(ports, "c")).toMatchObject([{ id }]);
    expect(await listClusterIds(ports)).toEqual(["c"]);
  });

  test("the oldest one is noted soon after a start, before any may expire", async () => {
    const { cluster, store, time, ports, restart, backUp } = await startReconciled({
      ownershipCheckMs: 60_000,
    });
    const { createdAtMs } = await backUp("a=1");
    await restart(1, store);
    await time.advance(3000);
    expect(await getOldestBackupMs(ports, cluster.clusterId)).toBe(createdAtMs);
  });

  test("one from before the note is found by its id, even if it is the only one", async () => {
    const { ports, backUp } = await startReconciled();
    const early = await backUp("a=1");
    await noteOldestBackup(ports, { ...early, createdAtMs: early.createdAtMs + 3 * dayMs });
    expect(await chooseBackup(ports, { backupId: early.id })).toMatchObject({ id: early.id });
  });

  test("a recovered one keeps its objects, and is listed again", async () => {
    const { ports, backUp, trim, settle, errorsOf, ids } = await startReconciled();
    const recovered = await backUp("a=1");
    await trim();
    const later = await backUp("a=2");
    await noteOldestBackup(ports, { ...later, createdAtMs: later.createdAtMs + 3 * dayMs });
    await settle();
    expect(await errorsOf(recovered)).toEqual([]);
    expect(await ids()).toEqual([recovered.id, later.id]);
  });

  test("no object is deleted if the store silently cuts off their listing", async () => {
    const { store, backUp, trim, settle, errorsOf, status } = await startReconciled();
    const backup = await backUp("a=1");
    cutOffListings(store, () => false);
    await trim();
    await settle();
    expect(await errorsOf(backup)).toEqual([]);
    expect(JSON.stringify(status())).toContain(`lacks backup ${backup.id}`);
  });

  test("nor if the cut-off listing lacks only the backup of a deleted topic", async () => {
    const { cluster, store, ports, backUp, write, finish, leader, ref, settle, errorsOf } =
      await startReconciled();
    const full = await backUp("a=1");
    await write("a=2");
    cutOffListings(store, (name) => name <= backupNamesOf(full).summary);
    const deletion = { kind: "deleteTopics" as const, names: [], topicIds: [ref.topicId] };
    await finish(leader().api.deleteTopics(deletion, callFrom("test")));
    const newest = { fromMs: full.createdAtMs };
    const entries = await listBackupEntries(ports, cluster.clusterId, newest);
    const partial = await getBackup(ports, entries.at(-1)!);
    expect(partial.isPartial).toBe(true);
    await settle();
    expect(await errorsOf(partial)).toEqual([]);
  });

  test("nor if the backup that the metadata records is gone", async () => {
    const { store, time, backUp, trim, remove, settle, errorsOf } = await startReconciled();
    const earlier = await backUp("a=1");
    await time.advance(3000);
    await trim();
    remove(await backUp("a=2"));
    cutOffListings(store, () => false);
    await settle();
    expect(await errorsOf(earlier)).toEqual([]);
  });

  test("objects are still deleted if the newest backup is gone from a sound store", async () => {
    const { store, backUp, trim, remove, settle, objectOf } = await startReconciled();
    const backup = await backUp("a=1");
    await trim();
    remove(backup);
    await settle();
    expect(store.objects.has(objectOf(backup))).toBe(false);
  });

  test("the newest one does not expire if a listing ends between its two objects", async () => {
    const { store, time, backUp, setRetention } = await startReconciled();
    await setRetention(1000);
    const { document } = backupNamesOf(await backUp("a=1"));
    cutOffListings(
      store,
      (name) => name <= document,
      () => true,
    );
    await time.advance(10_000);
    expect(store.objects.has(document)).toBe(true);
  });

  test("a note from a clock that was ahead neither hides nor postdates a new one", async () => {
    const { cluster, ports, time, backUp, ids } = await startReconciled(onePass);
    const { clusterId } = cluster;
    await time.advance(1000);
    const createdAtMs = time.wallMs() + 3650 * dayMs;
    await noteOldestBackup(ports, { clusterId, createdAtMs });
    const backup = await backUp("a=1");
    expect(backup.createdAtMs).toBeLessThanOrEqual(time.wallMs());
    expect(await ids()).toEqual([backup.id]);
  });

  test("one from a clock that was ahead is not noted once the clock is right", async () => {
    const { cluster, store, ports, time } = await startReconciled();
    const { clusterId } = cluster;
    const id = `${time.wallMs() + 3650 * dayMs}-00000000`;
    store.objects.set(backupNamesOf({ clusterId, id }).document, new Uint8Array());
    await time.advance(3000);
    expect(await getOldestBackupMs(ports, clusterId)).toBe(0);
  });
});

test("the newest loss report is found after few markers, and after a new beginning", async () => {
  const store = new MemoryObjectStore();
  const ports = { store, crc32c, rng: { uint32: () => 7 } };
  const reportOf = (count: number) => ({ ...emptyLossReport(), deletedTopics: [`${count}`] });
  for (let count = 1; count <= 205; count++) await putLossReport(ports, "c", reportOf(count));
  store.passedMarkers = 0;
  expect(await getLossReport(ports, "c")).toEqual(reportOf(205));
  expect(store.passedMarkers).toBe(5);
  store.objects.delete("c/losses/000000000205-7");
  await putLossReport(ports, "c", reportOf(1));
  expect(await getLossReport(ports, "c")).toEqual(reportOf(1));
});

/** Silently truncates listings of backups, by default only those that begin at the start. */
function cutOffListings(
  store: MemoryObjectStore,
  isListed: (name: string) => boolean,
  isCutOff = (after?: string): boolean => after === "",
): void {
  const list = store.list.bind(store);
  vi.spyOn(store, "list").mockImplementation(async (prefix, options) => {
    const page = await list(prefix, options);
    if (!/^[^/]+\/backups\/$/.test(prefix) || !isCutOff(options.after)) return page;
    return { objects: page.objects.filter(({ name }) => isListed(name)), hasMore: false };
  });
}

const objectsOf = (...names: string[]) => names.map((name) => ({ name, sizeBytes: 0 }));

test.each<[string, ObjectPage]>([
  ['it has "a" after "b"', { objects: objectsOf("b", "a"), hasMore: false }],
  ['it has "a" after "a"', { objects: objectsOf("a"), hasMore: true }],
  ["an empty page", { objects: [], hasMore: true }],
  ["an empty page", { objects: [], hasMore: true, continuation: "same" }],
])("a listing fails if %s", async (reason, page) => {
  await expect(Array.fromAsync(listAll({ list: async () => page }, ""))).rejects.toThrow(reason);
});
