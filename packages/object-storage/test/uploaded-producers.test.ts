import { crc32c } from "@sordini/base";
import { ObjectStoreError } from "../src/format/index.ts";
import { expect, test, vi } from "vitest";
import { downloadProducers } from "../src/upload/uploaded-producers.ts";
import { startUploading } from "./uploading-cluster.ts";

test("a leader gets its producer state from a store that fails every fourth read", async () => {
  const { cluster, time, store, prefix, upload, pointer, finish } = await startUploading();
  for (let index = 0; index < 10; index++) await upload(`key=${index}`);
  cluster.kill(1);
  const get = store.get.bind(store);
  let reads = 0;
  vi.spyOn(store, "get").mockImplementation(async (...parameters) => {
    if (++reads % 4 === 0) throw new ObjectStoreError("unavailable", "The store is overloaded");
    return get(...parameters);
  });
  const source = { store, crc32c, prefix, timers: time };
  const options = { clock: time, log: cluster.log, expirationMs: 86_400_000 };
  expect(await finish(downloadProducers(source, pointer()!, options))).toMatchObject({ end: 10 });
  expect(reads).toBeGreaterThan(10);
});
