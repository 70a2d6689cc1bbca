import { randomBytes } from "node:crypto";
import { mkdtempDisposableSync, readdirSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openLevelStore } from "../../src/raft-store/level-store.ts";

test("deleting the start of a log frees its disk space", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-level-"));
  const { path } = directory;
  const store = await openLevelStore(await import("level"), { directory: path, isNew: true });
  const keyOf = (index: number) => Uint8Array.of(index >> 8, index);
  for (let round = 1; round <= 5; round++) {
    const indexes = Array.from({ length: 200 }, (_, index) => round * 200 + index);
    await store.batch(
      indexes.map((at) => ({ kind: "put", key: keyOf(at), value: randomBytes(1000) })),
    );
    await store.batch(indexes.map((at) => ({ kind: "delete", key: keyOf(at - 200) })));
  }
  await store.close();
  const sizes = readdirSync(path).map((name) => statSync(join(path, name)).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(500_000);
});
