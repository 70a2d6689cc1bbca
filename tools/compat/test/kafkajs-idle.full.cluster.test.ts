import { connect, type Socket } from "node:net";
import { startCluster } from "@sordini/testing";
import kafkajs from "kafkajs";
import { expect, onTestFinished, test, vi } from "vitest";

test("kafkajs commits after the broker has closed its idle connections", async () => {
  await using cluster = await startCluster({
    brokers: 1,
    settings: {
      "connections.max.idle.ms": "1500",
      "offsets.topic.num.partitions": "1",
      "transaction.state.log.num.partitions": "1",
    },
  });
  const sockets: Socket[] = [];
  const kafka = new kafkajs.Kafka({
    brokers: [cluster.bootstrap],
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 10_000,
    socketFactory: ({ host, port, onConnect }) => {
      const socket = connect({ host, port }, onConnect);
      sockets.push(socket);
      return socket;
    },
  });
  const untilClosed = () => vi.waitUntil(() => sockets.every(({ closed }) => closed), 30_000);
  const producer = kafka.producer({ transactionalId: "clerk", maxInFlightRequests: 1 });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  for (const offset of ["1", "2"]) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: "tickets", messages: [{ value: offset }] });
    const topics = [{ topic: "tickets", partitions: [{ partition: 0, offset }] }];
    await transaction.sendOffsets({ consumerGroupId: "clerks", topics });
    await untilClosed();
    await expect(transaction.commit()).resolves.toBeUndefined();
  }
});
