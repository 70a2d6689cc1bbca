import { connect } from "node:net";
import { Client } from "@sordini/client";
import { type Cluster, createCluster, freePorts } from "@sordini/testing";
import kafkajs from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";

// Each of the two nodes has an internal listener and an external one with another host name.

let cluster: Cluster;
let inside: readonly number[];
let outside: readonly number[];

beforeAll(async () => {
  const ports = await freePorts(6);
  inside = ports.slice(0, 2);
  outside = ports.slice(2, 4);
  const controllers = ports.slice(4);
  const voters = controllers.map((port, index) => `${index + 1}@127.0.0.1:${port}`).join(",");
  cluster = await createCluster({
    brokers: 2,
    settings: {
      "controller.quorum.voters": voters,
      "inter.broker.listener.name": "INSIDE",
      "listener.security.protocol.map": "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
    },
    nodeSettings: (nodeId) => {
      const [first, second] = [inside[nodeId - 1], outside[nodeId - 1]];
      const controller = `CONTROLLER://127.0.0.1:${controllers[nodeId - 1]}`;
      const advertised = `INSIDE://127.0.0.1:${first},OUTSIDE://localhost:${second}`;
      return {
        listeners: `INSIDE://127.0.0.1:${first},OUTSIDE://127.0.0.1:${second},${controller}`,
        "advertised.listeners": advertised,
      };
    },
  });
  await Promise.all(cluster.nodes.map((node) => node.start()));
});
afterAll(() => cluster.close());

async function brokersSeenBy(bootstrap: string): Promise<string[]> {
  await using client = new Client({ bootstrap });
  const { brokers } = await client.admin().describeCluster();
  return brokers.map(({ host, port }) => `${host}:${port}`);
}

test("clients receive the endpoints of the listener that they connected to", async () => {
  expect(await brokersSeenBy(`127.0.0.1:${inside[0]}`)).toEqual(
    inside.map((port) => `127.0.0.1:${port}`),
  );
  expect(await brokersSeenBy(`127.0.0.1:${outside[1]}`)).toEqual(
    outside.map((port) => `localhost:${port}`),
  );
});

test("records produced through one listener can be consumed through the other", async () => {
  await using writer = new Client({ bootstrap: `127.0.0.1:${outside[0]}` });
  await writer.admin().createTopics([{ name: "t", partitions: 4, replicationFactor: 2 }]);
  await using producer = writer.producer({ acks: "all" });
  const values = Array.from({ length: 20 }, (_, index) => `value ${index}`);
  await Promise.all(values.map((value) => producer.send("t", { value })));

  await using reader = new Client({ bootstrap: `127.0.0.1:${inside[1]}` });
  await using consumer = reader.consumer({ from: "earliest", stopAtEnd: true });
  const read: string[] = [];
  for await (const { value } of consumer.subscribe(["t"])) {
    read.push(Buffer.from(value ?? []).toString());
  }
  expect(read.sort()).toEqual(values.sort());
});

test("the inter-broker listener serves Kafka clients", async () => {
  const admin = new kafkajs.Kafka({
    brokers: [`127.0.0.1:${inside[0]}`],
    logLevel: kafkajs.logLevel.NOTHING,
  }).admin();
  await admin.connect();
  const { brokers } = await admin.describeCluster();
  await admin.disconnect();
  expect(new Set(brokers.map(({ port }) => port))).toEqual(new Set(inside));
});

// This test comes last, because it leaves node 1 refusing clients.
test("a follower can connect when clients have reached max.connections", async () => {
  await using client = new Client({ bootstrap: `127.0.0.1:${outside[0]}` });
  const admin = client.admin();
  // The producer's open stream keeps its connection from being evicted as idle.
  await admin.createTopics([{ name: "alone", assignments: [{ partition: 0, replicas: [1] }] }]);
  await using producer = client.producer({ acks: "all" });
  await producer.send("alone", { value: "first" });
  const resource = { type: "broker", name: "1" } as const;
  await admin.alterConfigs([{ resource, key: "max.connections", value: "1" }]);
  await expect.poll(() => isRefused(inside[0] as number)).toBe(true);

  const assignments = [{ partition: 0, replicas: [1, 2] }];
  await admin.createTopics([{ name: "both", assignments, config: { "min.insync.replicas": "2" } }]);
  await expect(producer.send("both", { value: "replicated" })).resolves.toMatchObject({
    offset: 0,
  });
});

/** Whether the broker closes a new connection instead of answering its ApiVersions request. */
async function isRefused(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1").on("error", () => undefined);
  socket.write(Buffer.from("0000000a0012000000000001ffff", "hex"));
  const { promise: closed, resolve } = Promise.withResolvers<boolean>();
  socket.once("close", () => resolve(true));
  socket.on("data", (bytes: Buffer) => {
    const hasOurCorrelationId = bytes.length >= 8 && bytes.readInt32BE(4) === 1;
    if (hasOurCorrelationId) resolve(false);
  });
  return closed.finally(() => socket.destroy());
}
