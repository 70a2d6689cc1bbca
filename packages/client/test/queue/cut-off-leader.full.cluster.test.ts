import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";

test("busy and idle workers leave a leader that only clients can reach", async () => {
  await using cluster = await startCluster({ faults: true });
  const [cutOff = "", healthy = ""] = cluster.bootstrap.split(",");
  await using client = new Client({ bootstrap: healthy });
  const assignments = [{ partition: 0, replicas: [1, 2, 3] }];
  await client.admin().createTopics([{ name: "jobs", assignments }]);
  await client.queue("jobs").add({ value: "before" });
  await using busy = new Client({ bootstrap: cutOff });
  await using idle = new Client({ bootstrap: cutOff });
  const gate = Promise.withResolvers<void>();
  const runs = { busy: 0, idle: 0 };
  void busy.queue("jobs", { group: "busy" }).run(() => ++runs.busy && gate.promise);
  void idle.queue("jobs").run(() => ++runs.idle);
  await expect.poll(() => runs).toEqual({ busy: 1, idle: 1 });
  await expect.poll(() => client.queue("jobs").counts()).toMatchObject({ ready: 0, active: 0 });

  cluster.faults.isolate(1, { fromClients: false });
  gate.resolve();
  await client.queue("jobs").add({ value: "after" });
  await expect.poll(() => runs, { timeout: 20_000 }).toEqual({ busy: 2, idle: 2 });
  cluster.faults.heal();
});
