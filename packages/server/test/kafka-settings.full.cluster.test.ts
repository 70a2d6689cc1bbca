import { once } from "node:events";
import { connect } from "node:net";
import { join } from "node:path";
import type { ClientApi } from "@sordini/client";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { afterAll, beforeAll, expect, test } from "vitest";
import { InProcessCluster } from "./in-process-cluster.ts";

const broker = { type: "broker", name: "1" } as const;
const storeKey = "listener.name.plaintext.ssl.keystore.location";
let cluster: InProcessCluster;
let client: ClientApi;
let directories: string[];

beforeAll(async () => {
  cluster = await InProcessCluster.start(1, (_, directory) => {
    directories = [join(directory, "a"), join(directory, "b")];
    return {
      "log.dirs": directories.join(),
      "group.consumer.assignors": "org.apache.kafka.coordinator.group.assignor.RangeAssignor",
      [storeKey]: "node.pem",
    };
  });
  client = await cluster.clientFor("admin");
});
afterAll(() => cluster[Symbol.asyncDispose]());

const set = (key: string, value: string) =>
  client.admin().alterConfigs([{ resource: broker, key, value }]);

test("a node finds its data if the order of log.dirs changes", () => {
  const text = formatProperties({
    "node.id": "1",
    "process.roles": "broker",
    "controller.quorum.voters": "2@localhost:9093",
    "log.dirs": directories.toReversed().join(),
  });
  expect(loadConfig(parseProperties(text, "file")).config.logDirectory).toBe(directories[0]);
});

test("S11: a key store's location can be repeated, but not changed", async () => {
  await set(storeKey, "node.pem");
  await expect(set(storeKey, "other.pem")).rejects.toThrow("cannot be changed while a server runs");
});

test("S12: a discarded dynamic value is neither described nor audited", async () => {
  await set("confluent.license", "planted");
  await expect.poll(() => JSON.stringify(cluster.auditOf(1))).toContain("confluent.license");
  const described = await client.admin().describeConfigs([broker]);
  expect(JSON.stringify([described, cluster.auditOf(1)])).not.toContain("planted");
});

test("max.decompressed.message.bytes limits each record of a compressed batch", async () => {
  const config = { "max.decompressed.message.bytes": "1000" };
  await client.admin().createTopics([{ name: "limited", config }]);
  await using producer = client.producer({ compression: "gzip" });
  const send = (bytes: number) => producer.send("limited", { value: "a".repeat(bytes) });
  await Promise.all([send(900), send(900)]);
  await expect(send(5000)).rejects.toThrow("max.decompressed.message.bytes=1000");
});

test("the first of group.consumer.assignors is the default", async () => {
  await client.admin().createTopics([{ name: "assigned" }]);
  await using producer = client.producer();
  await producer.send("assigned", { value: "a" });
  await using consumer = client.consumer({ group: "g", autoCommitMs: 1_000, from: "earliest" });
  await consumer.subscribe("assigned")[Symbol.asyncIterator]().next();
  expect(await client.admin().describeGroups(["g"])).toMatchObject([{ assignor: "range" }]);
});

test("an address that an allow-list omits is reset on every listener", async () => {
  await expect(set("max.connections.per.ip", "0")).rejects.toThrow("can be 0 only if");
  await set("max.connections.per.ip.overrides", "192.0.2.1:10");
  await set("max.connections.per.ip", "0");
  for (const endpoint of cluster.server(1).endpoints) {
    const [error] = await once(connect(endpoint), "error");
    expect(error).toMatchObject({ code: "ECONNRESET" });
  }
});
