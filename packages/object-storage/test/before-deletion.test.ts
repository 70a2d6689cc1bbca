import { crc32c } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import { expect, test, vi } from "vitest";
import { chooseBackup } from "../src/restore/index.ts";
import { startUploading } from "./uploading-cluster.ts";

const call = { ...callFrom("test"), timeoutMs: 10_000 };

async function start() {
  const limits = { uploadDelayMs: 600_000, collectGraceMs: 600_000 };
  const base = await startUploading({ replicas: [1, 2] }, limits);
  const { cluster, store, time, finish } = base;
  const { api } = cluster.broker(1);
  await cluster.topic("b", { replicas: [2] });
  return {
    ...base,
    backUp: () => finish(api.createBackup({}, call)),
    choose: (topic?: string) => finish(chooseBackup({ store, crc32c, timers: time }, { topic })),
    async remove(name: string) {
      await finish(api.deleteTopics({ kind: "deleteTopics", names: [name], topicIds: [] }, call));
      expect(cluster.controller.image.topicIds.has(name)).toBe(false);
    },
  };
}

test("a deleted topic keeps its last records, in a backup of its own", async () => {
  const { cluster, write, backUp, remove, choose, copy } = await start();
  await write("a=1");
  await backUp();
  await write("b=2");
  await remove("a");
  const { topics, problems } = await choose("a");
  expect([problems, topics]).toMatchObject([[], [{ name: "a", partitions: [{ end: 2 }] }]]);
  expect((await copy(topics[0]!.partitions[0]!.manifest!)).records).toEqual(["a=1", "b=2"]);
  const whole = await choose();
  expect(whole.topics.map(({ name }) => name).sort()).toEqual(["a", "b"]);
  expect(cluster.controller.image.remote.state?.completeAtMs).toBe(whole.createdAtMs);
});

test("another topic's offline partition does not affect the backup of a deleted one", async () => {
  const { cluster, write, remove, choose } = await start();
  await write("a=1");
  cluster.killAndFence(2);
  await remove("a");
  expect(await choose("a")).toMatchObject({ problems: [], topics: [{ partitions: [{ end: 1 }] }] });
});

test("a deletion goes ahead if an upload hangs, and earlier uploads are saved", async () => {
  const { store, time, upload, write, remove, choose } = await start();
  await upload("a=1");
  await write("b=2");
  const put = store.put.bind(store);
  vi.spyOn(store, "put").mockImplementation((name, ...rest) =>
    name.endsWith(".data") ? new Promise(() => {}) : put(name, ...rest),
  );
  const startMs = time.wallMs();
  await remove("a");
  expect(time.wallMs() - startMs).toBeLessThan(call.timeoutMs);
  await time.advance(5000);
  expect(await choose("a")).toMatchObject({
    problems: [expect.stringContaining("a-0 ends at offset 1")],
    topics: [{ partitions: [{ end: 1 }] }],
  });
});
