import { expect, test } from "vitest";
import { pinNameOf, putDocument } from "../src/format/index.ts";
import { startReconciled } from "./reconciled-cluster.ts";

test("a shortened retention waits, but backups that were made under it do not", async () => {
  const { time, backUp, setRetention, ids } = await startReconciled({
    retentionChangeDelayMs: 5000,
  });
  const old = await backUp();
  await time.advance(6000);
  await setRetention(30);
  await backUp();
  const newest = await backUp();
  await time.advance(4000);
  expect(await ids()).toEqual([old.id, newest.id]);
  await time.advance(2000);
  expect(await ids()).toEqual([newest.id]);
});

test("a pin keeps its backup, and no other, until the pin expires", async () => {
  const { time, store, ports, backUp, trim, setRetention, ids, errorsOf } = await startReconciled();
  const pinned = await backUp("a=1");
  const pin = pinNameOf({ ...pinned, backupId: pinned.id, expiresAtMs: time.wallMs() + 4000 });
  await putDocument(ports, pin, {});
  await trim();
  await backUp();
  const newest = await backUp();
  await setRetention(1);
  await time.advance(3000);
  expect([await ids(), await errorsOf(pinned)]).toEqual([[pinned.id, newest.id], []]);
  await time.advance(2000);
  expect([await ids(), store.objects.has(pin)]).toEqual([[newest.id], false]);
});

test("a backup that has lost an object does not replace the one before it", async () => {
  const { cluster, store, backUp, objectOf, setRetention, settle, ids } = await startReconciled();
  const intact = await backUp("a=1");
  const newest = await backUp("a=2");
  store.objects.delete(objectOf(newest));
  await settle();
  expect(cluster.controller.image.remote.state?.completeAtMs).toBe(intact.createdAtMs);
  await setRetention(1);
  await settle();
  expect(await ids()).toEqual([intact.id, newest.id]);
});
