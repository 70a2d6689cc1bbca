import { expect, test } from "vitest";
import { transactionOverdueMs } from "../src/limits.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";
import { TransactionalTopic } from "./transactional-topic.ts";

test("a transaction hangs once it is idle for too long, whatever its timestamps say", async () => {
  const topic = await TransactionalTopic.start([1]);
  const { cluster } = topic;
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "transaction.max.timeout.ms", value: "1000" }];
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  const expectHanging = async (examples: string[]) => {
    const report = cluster.broker(1).api.describeBrokerHealth({}, callFrom("test"));
    await cluster.time.advance(10);
    expect(await report).toMatchObject({
      hangingTransactions: { count: examples.length, examples },
    });
  };
  await topic.write(null, "a=1");
  await topic.write(7, "b=open", 0);
  await expectHanging([]);
  await cluster.time.advance(1_000 + transactionOverdueMs);
  await expectHanging(["orders-0 (start offset 1)"]);
  await topic.end(7, "abort");
  await expectHanging([]);
});

test("O10: a replica that a move is adding does not make a partition unhealthy", async () => {
  const cluster = await TestCluster.start([1, 2, 3]);
  const configs = { "min.insync.replicas": "3" };
  const ref = await cluster.topic("orders", { replicas: [1, 2], configs });
  const inspect = async (brokerId: number | null) => {
    const inspection = cluster.broker(1).api.describeClusterHealth({ brokerId }, callFrom("test"));
    await cluster.time.advance(3_000);
    return inspection;
  };
  await cluster.shutdown(3);
  new Mover(cluster).start(ref, [1, 2, 3]);
  expect(await inspect(null)).toMatchObject({ isCurrent: true, partitions: [] });
  expect(await inspect(1)).toMatchObject({
    partitions: [{ examples: ["orders-0"], replicas: [1, 2], isr: [1, 2], minIsr: 2 }],
  });
});

test("a node that is also a controller reports its health while its broker stops", async () => {
  const cluster = await TestCluster.start([1]);
  cluster.network.voterIds = [1];
  const { brokerEpoch } = cluster.controller.image.brokers.get(1)!;
  cluster.controller.run({ kind: "shutDownBroker", brokerId: 1, brokerEpoch });
  const { api } = cluster.broker(1);
  const inspection = api.describeClusterHealth({ brokerId: null }, callFrom("test"));
  await cluster.time.advance(3_000);
  expect(await inspection).toMatchObject({ controllerCertificates: [{ nodeId: 1 }] });
});
