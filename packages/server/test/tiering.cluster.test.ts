import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import kafkajs from "kafkajs";
import { expect, onTestFinished, test, vi } from "vitest";

test("a Kafka client reads records that have left the disk", async () => {
  const settings = {
    "remote.log.storage.system.enable": "true",
    "remote.log.storage.manager.class.name": "com.example.RemoteStorageManager",
    "rsm.config.chunk.size": "4194304",
    "log.retention.check.interval.ms": "100",
    "offsets.topic.num.partitions": "1",
  };
  const cluster = await startCluster({ brokers: 1, objectStore: true, settings });
  onTestFinished(() => cluster.close());
  const client = new Client({ bootstrap: cluster.bootstrap });
  onTestFinished(() => client.close());
  const admin = client.admin();
  const config = {
    "remote.storage.enable": "true",
    "local.retention.bytes": "0",
    "segment.bytes": "1048576",
  };
  await admin.createTopics([{ name: "archive", partitions: 1, config }]);
  // This is enough for one object, which is uploaded without a delay.
  const keys = Array.from({ length: 36 }, (_, index) => `${index}`);
  const value = new Uint8Array(500_000);
  await client.producer({ compression: "none" }).sendMany(
    "archive",
    keys.map((key) => ({ key, value })),
  );
  const timeout = 20_000;
  await vi.waitFor(async () => {
    const [broker] = await admin.describeLogDirs();
    const replica = broker?.logDirs[0]?.replicas.find(({ topic }) => topic === "archive");
    expect(replica?.sizeBytes).toBeLessThan(4_000_000);
  }, timeout);

  const brokers = [cluster.bootstrap];
  const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: "audit", maxWaitTimeInMs: 50 });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topic: "archive", fromBeginning: true });
  const received: string[] = [];
  await consumer.run({
    eachMessage: async ({ message }) => void received.push(String(message.key)),
  });
  await vi.waitFor(() => expect(received).toEqual(keys), timeout);
});
