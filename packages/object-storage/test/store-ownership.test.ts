import { emptyImage } from "@sordini/metadata";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { recoverQuorum, startUploading } from "./uploading-cluster.ts";
import { remoteOf, withStore } from "./with-store.ts";

test.each(["new", "moved"])(
  "a %s cluster leaves the store of another with its id alone",
  async (kind) => {
    const first = await startUploading();
    await first.upload("a=1");
    await first.finish(first.leader().api.createBackup({}, callFrom("test")));
    const before = new Map(first.store.objects);
    const cluster = new TestCluster();
    expect(cluster.clusterId).toBe(first.cluster.clusterId);
    // Both clusters have the same seed, so this broker takes the ids that would be equal.
    await cluster.startBroker(9);
    await cluster.shutdown(9);
    cluster.controller.image = { ...cluster.controller.image, brokers: emptyImage.brokers };
    cluster.controller.entries.length = 0;
    if (kind === "moved") {
      cluster.controller.commit([{ kind: "objectStoreSet", v: 1, storeId: cluster.clusterId }]);
    }
    cluster.brokerOptions = first.cluster.brokerOptions;
    await cluster.startBroker(1);
    await cluster.time.advance(3000);
    const { api } = cluster.broker(1);
    expect(remoteOf(cluster.broker(1)).status().error).toMatch(/^Another cluster .* another path/);
    const listed = api.listBackups({ limit: 1 }, callFrom("test"));
    await cluster.time.advance(100);
    expect(await listed).toEqual([]);
    expect(first.store.objects).toEqual(before);
  },
);

test("brokers that adopt a store at once all use it", async () => {
  const cluster = new TestCluster();
  cluster.brokerOptions = withStore(new MemoryObjectStore(), { retryMs: 100 });
  const ids = [1, 2, 3];
  await Promise.all(ids.map((id) => cluster.startBroker(id)));
  await cluster.time.until(() => ids.every((id) => remoteOf(cluster.broker(id)).isVerified));
  expect(JSON.stringify(cluster.log.lines)).not.toContain("Another cluster");
});

test("a cluster whose metadata has lost the store recognizes it by its disks", async () => {
  const { cluster, time, upload, copy } = await startUploading();
  await upload("a=1");
  await recoverQuorum(cluster, { ...cluster.controller.image, remote: emptyImage.remote });
  await time.advance(1000);
  await upload("b=1");
  expect((await copy()).records).toEqual(["a=1", "b=1"]);
});
