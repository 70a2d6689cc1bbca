import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { createCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { checkLoopDisks, LoopDisk } from "../../src/disks/loop-disk.ts";

test("a node whose metadata log meets a full disk recovers by itself", async ({ skip }) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-full-metadata-"));
  const reason = await checkLoopDisks(directory.path);
  if (reason !== null) skip(reason);
  const mountPoint = join(directory.path, "disk");
  const disk = new LoopDisk({ image: `${mountPoint}.img`, mountPoint });
  await disk.create();
  await using _mounted = { [Symbol.asyncDispose]: () => disk.unmount() };
  const lines: string[] = [];
  await using cluster = await createCluster({
    brokers: 1,
    settings: { "log.dirs": join(mountPoint, "data") },
    onLogLine: (_, line) => lines.push(line),
  });
  const node = cluster.node(1);
  await node.start();
  const { pid } = node;
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.createTopics([{ name: "t", partitions: 1, replicationFactor: 1 }]);
  await client.producer().send("t", { value: "before" });

  await disk.fill();
  const hasFailed = () => lines.some((line) => line.includes("The controller stopped"));
  const changeConfigs = async (): Promise<void> => {
    const resource = { type: "topic", name: "t" } as const;
    for (let count = 1; !hasFailed(); count++) {
      await admin.alterConfigs([{ resource, key: "retention.ms", value: `${count}000000000` }]);
    }
  };
  const freeAfterRestart = async (): Promise<void> => {
    await expect.poll(hasFailed, { timeout: 60_000 }).toBe(true);
    const restarts = () => lines.filter((line) => line.includes("Restarting the server")).length;
    await expect.poll(restarts, { timeout: 30_000 }).toBeGreaterThan(0);
    await disk.free();
  };
  await Promise.all([changeConfigs(), freeAfterRestart()]);

  expect(await client.producer().send("t", { value: "after" })).toMatchObject({ offset: 1 });
  expect(node.pid).toBe(pid);
}, 180_000);
