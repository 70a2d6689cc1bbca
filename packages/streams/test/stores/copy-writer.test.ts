import { expect, test, vi } from "vitest";
import type { StoreProvider } from "../../src/contracts/store.ts";
import { MemoryStoreProvider } from "../../src/memory/memory-provider.ts";
import { CopyWriter } from "../../src/hydration/copy-writer.ts";

test.each([
  { endOffset: 1_000, hints: [undefined] },
  { endOffset: 1_000_000, hints: [undefined, { expectsLongHydration: true }] },
])("a new copy is opened again only for a long hydration ($endOffset)", async (expected) => {
  const stores: StoreProvider = new MemoryStoreProvider("instance");
  const open = vi.spyOn(stores, "open");
  const writer = new CopyWriter(stores, { store: "totals", partition: 0 });
  await writer.open();
  const { endOffset } = expected;
  const changelog = { topicId: "id", startOffset: 0, endOffset, deleteRetentionMs: 1, atMs: 0 };

  // The reader stages changes without waiting for the reset.
  const reset = writer.reset({ ...changelog, leaderEpoch: 0 }, "layout");
  writer.stage("key", "value");
  writer.advance(1);
  await Promise.all([reset, writer.flush()]);

  expect(open.mock.calls.map(([, hints]) => hints)).toEqual(expected.hints);
  expect([writer.copy.get("key"), writer.copy.stamp?.nextOffset]).toEqual(["value", 1]);
});
