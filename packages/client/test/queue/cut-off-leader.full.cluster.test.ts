import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";

test("busy and idle workers leave a leader that only clients can reach", async () => {
  const settings = { "offsets.topic.num.partitions": "3" };
  await using cluster = await startCluster({ faults: true, settings });
  const [cutOff = "", healthy = ""] = cluster.bootstrap.split(",");
  await using client = new Client({ bootstrap: healthy });
  const assignments = [{ partition: 0, replicas: [1, 2, 3] }];
  await client.admin().createTopics([{ name: "jobs", assignments }]);
  await client.queue("jobs").add({ value: "before" });
  await using busy = new Client({ bootstrap: cutOff });
  await using idle = new AsyncDisposableStack();
  const gate = Promise.withResolvers<void>();
  const runs = { busy: 0, idle: 0 };
  void busy.queue("jobs", { group: "busy" }).run(() => ++runs.busy && gate.promise);
  // Each broker coordinates one of these groups, including the one that will be cut off.
  const groups = ["idle-0", "idle-1", "idle-2"];
  for (const group of groups) {
    const queue = idle.use(new Client({ bootstrap: cutOff })).queue("jobs", { group });
    void queue.run(() => ++runs.idle);
  }
  await expect.poll(() => runs).toEqual({ busy: 1, idle: 3 });
  for (const group of groups) {
    const queue = client.queue("jobs", { group });
    await expect.poll(() => queue.counts()).toMatchObject({ ready: 0, active: 0 });
  }

  cluster.faults.isolate(1, { fromClients: false });
  gate.resolve();
  await client.queue("jobs").add({ value: "after" });
  await expect.poll(() => runs, { timeout: 20_000 }).toEqual({ busy: 2, idle: 6 });
  cluster.faults.heal();
});
