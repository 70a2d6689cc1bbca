import { expect, onTestFinished, test } from "vitest";
import { Client } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

const replaced = { code: "INCONSISTENT_CLUSTER_ID", message: expect.stringContaining("Restart") };

/** Broker N leads partition N. The client has used all of them. */
async function setUp(bootstrapIds: readonly number[] = [0, 1, 2]) {
  const cluster = await FakeCluster.start(3);
  cluster.createTopic("t", 3);
  const bootstrap = bootstrapIds.map((id) => cluster.broker(id).address).join();
  const client = new Client({ bootstrap });
  onTestFinished(() => client.close({ timeoutMs: 0 }).then(() => cluster.close()));
  const send = (partition: number, deliveryTimeoutMs = 120_000) =>
    client.producer({ deliveryTimeoutMs }).send("t", { partition, value: "x" });
  await Promise.all([0, 1, 2].map((partition) => send(partition)));
  const restart = (brokerIds: readonly number[], clusterId: string) => {
    for (const id of brokerIds) {
      cluster.broker(id).clusterId = clusterId;
      for (const socket of cluster.broker(id).listener.sockets) socket.destroy();
    }
  };
  return { cluster, client, send, restart };
}

test("a client fails for good if its cluster is replaced, and writes nothing there", async () => {
  const { cluster, client, send, restart } = await setUp();
  const consumer = client.consumer({ from: 0 });
  const records = consumer.subscribe([{ topic: "t", partition: 0 }]);
  await records.next();
  let writes = 0;
  cluster.onProduce = () => (writes++, "append");
  restart([0, 1, 2], "other");
  await expect(send(0)).rejects.toMatchObject(replaced);
  await expect(records.next()).rejects.toMatchObject(replaced);
  const dead = { isAlive: false, reason: replaced.message };
  expect([consumer.probe(), client.queue("t").probe()]).toMatchObject([dead, dead]);

  restart([0, 1, 2], "fake");
  await expect(client.admin().deleteTopics(["t"])).rejects.toMatchObject(replaced);
  await expect(send(1)).rejects.toMatchObject(replaced);
  await expect(client.encode("t", { value: "x" })).rejects.toMatchObject(replaced);
  expect(writes).toBe(0);
});

test("a smaller cluster at the bootstrap address is a replacement too", async () => {
  const { cluster, send, restart } = await setUp([0]);
  for (const id of [1, 2]) cluster.broker(id).close();
  restart([0], "other");
  await expect(send(1)).rejects.toMatchObject(replaced);
});

test.each(["fake", ""])("a restart with the cluster id %j changes nothing", async (clusterId) => {
  const { send, restart } = await setUp();
  restart([0, 1, 2], clusterId);
  expect(await send(0)).toMatchObject({ offset: 1 });
});

test("one stale address is avoided, even if it is the only bootstrap address", async () => {
  const { cluster, client, send, restart } = await setUp([0]);
  restart([0], "other");
  await expect(send(0, 200)).rejects.toThrow('belongs to cluster "other"');
  expect(await client.admin().listTopics()).toHaveLength(1);
  cluster.moveLeader("t", 0, 1);
  expect(await send(0)).toMatchObject({ offset: 1 });
});

test("one stale address does not end a client whose other brokers are restarting", async () => {
  const { cluster, send, restart } = await setUp();
  restart([0], "other");
  for (const id of [1, 2]) cluster.broker(id).close();
  await expect(send(1, 200)).rejects.toMatchObject({ retriable: true });
  await cluster.broker(1).listen();
  expect(await send(1)).toMatchObject({ offset: 1 });
});
