import { expect, test } from "vitest";
import { loadInImage, valuesOn } from "./support.ts";

test("NAME_FILE replaces NAME by the contents of a file", () => {
  const variables = { KAFKA_KRAFT_CLUSTER_ID: "old", KAFKA_KRAFT_CLUSTER_ID_FILE: "/run/id" };
  const { config, notices } = loadInImage(variables, { "/run/id": "new\n" });
  expect([config.clusterId, notices]).toEqual(["new", []]);
});

test("a file that cannot be read is an error", () => {
  expect(() => loadInImage({ KAFKA_CLIENT_PASSWORDS_FILE: "/run/missing" })).toThrow(
    "Cannot read the file that KAFKA_CLIENT_PASSWORDS_FILE names (ENOENT)",
  );
});

test("an older name applies unless the current one is set", () => {
  const bytesWith = (variables: object) =>
    loadInImage({ KAFKA_MAX_MESSAGE_BYTES: "5000", ...variables }).config.number(
      "message.max.bytes",
    );
  expect([bytesWith({}), bytesWith({ KAFKA_CFG_MESSAGE_MAX_BYTES: "6000" })]).toEqual([5000, 6000]);
});

test.each(["KAFKA_CFG", "KAFKA"])("%s keeps the underscore of the listener SASL_SSL", (prefix) => {
  const loaded = loadInImage({ [`${prefix}_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH`]: "required" });
  expect(valuesOn(loaded, "SASL_SSL", ["ssl.client.auth"])).toEqual(["required"]);
});

test("a mounted server.properties overrides the defaults, and variables override it", () => {
  const mounted = { "/bitnami/kafka/config/server.properties": "node.id=7\nnum.partitions=2" };
  const { config } = loadInImage({ KAFKA_CFG_NUM_PARTITIONS: "3" }, mounted);
  expect([config.nodeId, config.number("num.partitions")]).toEqual([7, 3]);
});

test("server.properties also applies if a directory is mounted over Kafka's own", () => {
  const text = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  const mounted = { "/opt/bitnami/kafka/config/server.properties": text };
  expect(loadInImage({}, mounted).config.acls).toBeDefined();
});

test("a mounted server.properties does not override a file that the start command names", () => {
  const configFile = "/bitnami/kafka/config/two.properties";
  const mounted = {
    "/bitnami/kafka/config/server.properties": "node.id=1",
    [configFile]: "process.roles=broker\nnode.id=2\ncontroller.quorum.voters=1@one:9093",
  };
  expect(loadInImage({}, mounted, configFile).config.nodeId).toBe(2);
});

test("brokers with a mounted file for ZooKeeper do not each start a cluster of their own", () => {
  const load = (text: string) =>
    loadInImage({ KAFKA_BROKER_ID: "2" }, { "/bitnami/kafka/config/server.properties": text });
  const forZooKeeper = "zookeeper.connect=zookeeper:2181";
  expect(() => load(forZooKeeper)).toThrow("ZooKeeper is not supported");
  expect(load(`${forZooKeeper}\nprocess.roles=broker,controller`).config.nodeId).toBe(2);
});

test("the variables for Bitnami's own scripts are ignored", () => {
  const variables = { KAFKA_CLIENT_LISTENER_NAME: "A", KAFKA_CLIENT_SASL_MECHANISM: "PLAIN" };
  expect(loadInImage(variables).notices).toEqual([]);
});

test.each([
  ["KAFKA_NODE_ID_COMMAND", "commands are not run"],
  ["KAFKA_TLS_INTER_BROKER_AUTH", "Bitnami's variables for TLS"],
])("%s cannot be ignored safely, and is an error", (name, advice) => {
  expect(() => loadInImage({ [name]: "x" })).toThrow(advice);
});

test.each([
  ["KAFKA_INTER_BROKER_CLIENT_SECRET", "Bitnami's variables for SASL"],
  ["KAFKA_CFG_CLIENT_USERS", "Bitnami's variables for SASL"],
])("%s is not supported, and gets a warning", (name, advice) => {
  expect(loadInImage({ [name]: "x" }).notices[0]?.message).toContain(advice);
});
