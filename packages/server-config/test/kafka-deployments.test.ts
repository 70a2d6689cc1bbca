import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { advertisedEndpoint } from "../src/controllers.ts";
import { environmentProperties } from "../src/environment.ts";
import { loadConfig } from "../src/load.ts";
import { namesOfThisMachine } from "../src/machine.ts";
import { parseProperties } from "../src/properties.ts";

// These tests use settings from Kafka's own files and from public Compose files.

const imageFile = join(import.meta.dirname, "../../../deploy/server.properties");
const image = readFileSync(imageFile, "utf8");
const machine = {
  hostName: "box",
  isOwnHost: (host: string) => ["box", "localhost", "127.0.0.1"].includes(host),
};

function load(environment: Readonly<Record<string, string>>, file = image) {
  const properties = parseProperties(file, "server.properties");
  return loadConfig([...properties, ...environmentProperties(environment)], {
    ...machine,
    isContainer: file === image,
  });
}

test("Kafka 4's server.properties starts a single node without a warning", () => {
  const { config, notices } = load(
    {},
    `process.roles=broker,controller
    node.id=1
    controller.quorum.bootstrap.servers=localhost:9093
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    inter.broker.listener.name=PLAINTEXT
    advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
    controller.listener.names=CONTROLLER
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL
    num.network.threads=3
    socket.request.max.bytes=104857600
    num.recovery.threads.per.data.dir=1
    share.coordinator.state.topic.replication.factor=1
    transaction.state.log.min.isr=1
    log.retention.hours=168`,
  );
  expect(config.voters).toEqual([{ nodeId: 1, host: "localhost", port: 9093 }]);
  expect(notices.filter(({ level }) => level === "warn")).toEqual([]);
});

test.each([
  ["1@localhost:9093,2@kafka2:9093", undefined],
  ["1@0.0.0.0:9093,2@kafka2:9093", undefined],
  ["1@kafka1:9093,2@kafka2:9093", { host: "kafka1", port: 9093 }],
  ["1@localhost:9093,2@localhost:9094", { host: "localhost", port: 9093 }],
])("with the voters %s, controller 1 advertises %j", (voters, endpoint) => {
  const { config } = load({ KAFKA_NODE_ID: "1", KAFKA_CONTROLLER_QUORUM_VOTERS: voters });
  expect(advertisedEndpoint(config)).toEqual(endpoint);
});

describe("controller.quorum.bootstrap.servers", () => {
  const votersOf = (servers: string, controller = "CONTROLLER://:9093") =>
    load({
      KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: servers,
      KAFKA_LISTENERS: `PLAINTEXT://:9092,${controller}`,
    }).config.voters;

  test.each(["localhost:9093", "box:9093,127.0.0.1:9093"])("%s is this node alone", (servers) => {
    expect(votersOf(servers)).toMatchObject([{ nodeId: 1, port: 9093 }]);
  });

  test.each(["other:9093", "localhost:9094", "box:9093,other:9093"])(
    "%s names another node, so this node is not a voter",
    (servers) => expect(votersOf(servers)).toEqual([]),
  );

  test("another address of this machine is another node if the listener does not bind it", () => {
    expect(votersOf("127.0.0.1:9093", "CONTROLLER://127.0.0.2:9093")).toEqual([]);
  });

  test("a name counts as this machine only if it resolves to it", async () => {
    expect(await namesOfThisMachine(["localhost", "192.0.2.1"])).toEqual(["localhost"]);
  });

  test("Bitnami's initial controllers are the voters", () => {
    const directoryId = "4L6g3nShT-eMCtK--X86sw";
    const { config } = load({
      KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: "a:9093,b:9093",
      KAFKA_INITIAL_CONTROLLERS: `1@a:9093:${directoryId},2@b:9093:${directoryId}`,
    });
    expect(config.voters.map(({ host }) => host)).toEqual(["a", "b"]);
  });
});

test.each(["my-dev-cluster-1", "q1Sh2Xk3RmW4yZ5aB6cD7w==", "a b"])("cluster id %s", (id) => {
  expect(load({ CLUSTER_ID: id }).config.clusterId).toBe(id);
});

test("a cluster id that does not fit on a line of meta.properties is refused", () => {
  for (const id of ["a\nb", "x".repeat(256)]) {
    expect(() => load({ CLUSTER_ID: id })).toThrow("is not one line of at most 255 bytes");
  }
});

test("broker.id in the environment replaces the node.id of the image's file", () => {
  const { config } = load({ KAFKA_BROKER_ID: "2" });
  expect(config).toMatchObject({ nodeId: 2, voters: [{ nodeId: 2 }] });
  expect([config.settings.get("node.id"), config.settings.get("broker.id")]).toEqual(["2", "2"]);
  expect(() => load({ KAFKA_BROKER_ID: "2", KAFKA_NODE_ID: "3" })).toThrow("Set only one of them");
});

test.each(["KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS"])(
  "%s without a host advertises the machine's name",
  (variable) => {
    const { config } = load({ [variable]: "PLAINTEXT://:9092,CONTROLLER://:9093" });
    expect(config.brokerListeners).toMatchObject([
      { host: "0.0.0.0", advertised: { host: "box", port: 9092 } },
    ]);
  },
);

test("a node ignores the advertised listeners of the role that it does not have", () => {
  const shared = { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://a:9092,CONTROLLER://a:9093" };
  expect(load({ ...shared, KAFKA_PROCESS_ROLES: "broker" }).config.controllerListeners).toEqual([]);
  expect(load({ ...shared, KAFKA_PROCESS_ROLES: "controller" }).config.brokerListeners).toEqual([]);
});

test.each([
  [{ KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: "3000" }, [3000, 9000]],
  [{ KAFKA_BROKER_SESSION_TIMEOUT_MS: "9000" }, [1000, 9000]],
  [{ KAFKA_BROKER_SESSION_TIMEOUT_MS: "1000" }, [500, 1000]],
])("heartbeat interval and session timeout fit each other with %j", (environment, expected) => {
  const { config } = load(environment);
  const keys = ["broker.heartbeat.interval.ms", "broker.session.timeout.ms"];
  expect(keys.map((key) => config.number(key))).toEqual(expected);
});

test("a size above the supported maximum is reduced to it, with a warning", () => {
  expect(load({ KAFKA_MESSAGE_MAX_BYTES: "104857600" }).notices).toEqual([]);
  const { notices } = load({ KAFKA_MESSAGE_MAX_BYTES: "2147483647" });
  const message = expect.stringContaining("nearest supported value 134217728");
  expect(notices).toEqual([{ level: "warn", message }]);
});

test("zookeeper.connect is ignored with KRaft settings and rejected without them", () => {
  const zookeeper = { KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181" };
  expect(() => load(zookeeper)).toThrow(/ZooKeeper is not supported.*zookeeper-tutorials\.md/);
  const { notices } = load({ ...zookeeper, KAFKA_PROCESS_ROLES: "broker,controller" });
  expect(notices).toMatchObject([{ level: "info" }]);
});

test("a list of listeners may end with a comma, as Testcontainers for .NET writes it", () => {
  const { config } = load({
    KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093,",
    KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:9092,",
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,",
  });
  expect(config.brokerListeners).toMatchObject([{ advertised: { host: "localhost", port: 9092 } }]);
});

test("a backslash continues a line of a variable, as in Confluent's examples", () => {
  const { config } = load({ KAFKA_SASL_JAAS_CONFIG: 'Module required \\\n  password="a\\\\b";\n' });
  expect(config.text("sasl.jaas.config")).toBe('Module required password="a\\\\b";');
});

test.each([
  ["group.coordinator.rebalance.protocols", "classic", "classic,consumer,streams,share"],
  ["group.consumer.migration.policy", "disabled", "BIDIRECTIONAL"],
  ["metric.reporters", "com.example.Reporter", "org.apache.kafka.common.metrics.JmxReporter"],
  ["log.cleaner.threads", "0", "4"],
  ["log.remote.copy.lag.ms", "60000", "0"],
  ["transaction.two.phase.commit.enable", "true", "false"],
  ["group.share.enable", "false", "true"],
  ["group.share.assignors", "com.example.Assignor", "simple"],
  ["confluent.schema.registry.url", "http://registry:8081", ""],
  ["confluent.tier.enable", "true", "false"],
  ["confluent.authorizer.access.rule.providers", "CONFLUENT", ""],
  ["unstable.api.versions.enable", "true", "false"],
])("the ignored setting %s gives a warning for %s, but not for %s", (key, relevant, harmless) => {
  const warningsOf = (value: string) =>
    load({}, `${image}\n${key}=${value}`).notices.filter(({ level }) => level === "warn");
  expect(warningsOf(relevant)[0]?.message).toContain(`Ignoring ${key}`);
  expect(warningsOf(harmless)).toEqual([]);
});

test("a misspelled setting of a coordinator gives a warning", () => {
  const { notices } = load({ KAFKA_OFFSETS_RETENTION_MINUTE: "1" });
  expect(notices[0]?.message).toContain("did you mean offsets.retention.minutes");
});
