import { crc32c } from "@sordini/base";
import { findEarlierManifest, newFileName, putManifest } from "../src/format/index.ts";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { emptyManifest } from "../src/upload/copy-draft.ts";
import { rebuildManifest } from "../src/upload/recovered-pointers.ts";

test.each([
  { change: { isTiered: true }, retryName: "0" },
  { change: { isTiered: true }, retryName: "f" },
  { change: { logStart: 3 }, retryName: "0" },
  { change: { logStart: 3 }, retryName: "f" },
])("a manifest whose put timed out does not hide its retry: %j", async ({ change, retryName }) => {
  const target = { store: new MemoryObjectStore(), crc32c, prefix: "p/" };
  const nameOf = (digit: string) => `000000000002-0-${digit.repeat(24)}.manifest`;
  const first = { ...emptyManifest("a"), end: 5 };
  await putManifest(target, nameOf("7"), first);
  await putManifest(target, nameOf(retryName), { ...first, ...change });
  const options = {
    topic: "a",
    salvaged: undefined,
    leaderEpoch: 10_000,
    rng: { uint32: () => 1 },
  };
  expect((await rebuildManifest(target, options))?.pointer).toMatchObject(change);
});

test("the manifest before a quorum recovery stands in for a rebuilt one that is lost", async () => {
  const target = { store: new MemoryObjectStore(), crc32c, prefix: "p/" };
  const rng = { uint32: () => 1 };
  const file = newFileName("manifest", { sequence: 2, leaderEpoch: 0, copyId: 1 }, rng);
  await putManifest(target, file, { ...emptyManifest("a"), end: 5 });
  const options = { topic: "a", salvaged: undefined, leaderEpoch: 10_000, rng };
  const rebuilt = await rebuildManifest(target, options);
  expect(await findEarlierManifest(target, rebuilt!.pointer.manifest)).toMatchObject({ end: 5 });
});
