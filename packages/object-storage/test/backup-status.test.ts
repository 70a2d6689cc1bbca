import { callFrom } from "@sordini/broker/test-client";
import { expect, test, vi } from "vitest";
import { objectStorageOf } from "../src/feature.ts";
import { backupNamesOf } from "../src/format/index.ts";
import { startReconciled } from "./reconciled-cluster.ts";

async function start() {
  const base = await startReconciled();
  const { cluster, finish } = base;
  return {
    ...base,
    progressOf: (id: number) => objectStorageOf(cluster.broker(id))?.statistics()?.backups,
    createAt: (id: number) => finish(cluster.broker(id).api.createBackup({}, callFrom("test"))),
  };
}

test.each(["document", "summary"] as const)(
  "the newest backup has a problem for as long as its %s is missing",
  async (kind) => {
    const { store, time, backUp, settle, progressOf } = await start();
    const older = await backUp("a=1");
    const newest = await backUp("a=2");
    const name = backupNamesOf(newest)[kind];
    const saved = new Map(store.objects);
    const expected = (problemCount: number, { createdAtMs }: typeof older) => ({
      problemCount,
      completeAgeMs: time.wallMs() - createdAtMs,
    });
    store.objects.delete(name);
    await settle();
    expect(progressOf(1)).toMatchObject(expected(1, older));
    for (const each of Object.values(backupNamesOf(newest)))
      store.objects.set(each, saved.get(each)!);
    await settle();
    expect(progressOf(1)).toMatchObject(expected(0, newest));
  },
);

test("an emptied store is reported without periodic backups", async () => {
  const { store, time, backUp, progressOf } = await start();
  await backUp("a=1");
  store.objects.clear();
  await time.advance(4000);
  expect(progressOf(1)).toMatchObject({ problemCount: 1, completeAgeMs: null });
});

test("a failed manual backup is reported until any broker creates one", async () => {
  const { cluster, store, settle, createAt, progressOf } = await start();
  await cluster.startBroker(2);
  await settle();
  store.onCall = ({ name }) => (name.endsWith(".backup") ? "unavailable" : undefined);
  expect(await createAt(2)).toHaveProperty("error");
  store.onCall = null;
  await settle();
  expect(progressOf(2)?.error).toEqual(expect.any(String));
  await createAt(1);
  await settle();
  expect(progressOf(2)?.error).toBeNull();
});

test("a backup outlasts a controller that never responds", async () => {
  const { cluster, createAt } = await start();
  vi.spyOn(cluster.controller, "respond").mockReturnValueOnce(null);
  expect(await createAt(1)).toMatchObject({ problems: [] });
});
