import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { CertificateDirectory } from "@sordini/security/certificates";
import { type ClusterOptions, freePorts } from "@sordini/testing";
import { secureCluster } from "@sordini/testing/secure-cluster";
import { startApacheKafka } from "@sordini/toolkit/apache-kafka";
import { kafkaClassPath } from "@sordini/toolkit/java";

type Settings = Readonly<Record<string, string>>;
type Kafka = Awaited<ReturnType<typeof startKafka>>;

const nodeIds = [1, 2, 3];

/** Short timeouts keep the tests that kill processes short. These settings override a test's. */
const commonSettings: Settings = {
  "default.replication.factor": "3",
  "min.insync.replicas": "2",
  "offsets.topic.num.partitions": "3",
  "share.coordinator.state.topic.num.partitions": "3",
  "transaction.state.log.num.partitions": "3",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "500",
  "replica.fetch.backoff.ms": "100",
  "replica.fetch.wait.max.ms": "200",
  "num.network.threads": "1",
  "log.cleaner.dedupe.buffer.size": "2097152",
  "broker.heartbeat.interval.ms": "500",
  "broker.session.timeout.ms": "5000",
  "group.initial.rebalance.delay.ms": "0",
  "group.min.session.timeout.ms": "1000",
  "group.consumer.min.session.timeout.ms": "3000",
  "group.consumer.session.timeout.ms": "10000",
  "group.consumer.min.heartbeat.interval.ms": "500",
  "group.consumer.heartbeat.interval.ms": "500",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS;User:admin;User:CN=admin",
};

/** Many tests write records with timestamps from 1970, which Kafka's next check would delete. */
const noRetentionChecks: Settings = {
  "log.initial.task.delay.ms": "86400000",
  "log.retention.check.interval.ms": "86400000",
};

/** Kafka starts slowly, so the test files of one process take turns on one cluster. */
let shared: Promise<Kafka> | null = null;

/**
 * Returns three nodes of Apache Kafka, as seen through the listener that `secure` selects. Closing
 * the result deletes all topics and ACLs. A test with settings of its own gets a separate cluster.
 */
export async function borrowKafka(version: string, options: ClusterOptions) {
  const { secure = false, settings = {} } = options;
  const own = Object.entries(settings).filter(
    ([name]) => !(name in commonSettings || name.startsWith("sordini.")),
  );
  const kafka = await (own.length > 0
    ? startKafka(version, Object.fromEntries(own))
    : (shared ??= startKafka(version, {})));
  const isMutual = typeof secure === "object" && secure.authentication === "mtls";
  const security = isMutual ? kafka.mtls : kafka.sasl;
  const { bootstrap, nodes } = kafka;
  const { clientOptions, kafkajsOptions } = secure
    ? security.admin
    : { clientOptions: { bootstrap }, kafkajsOptions: { brokers: bootstrap.split(",") } };
  const close = async (): Promise<void> => (own.length > 0 ? kafka.dispose() : reset(kafka));
  return {
    bootstrap: clientOptions.bootstrap,
    clientOptions,
    kafkajsOptions,
    security,
    nodes,
    close,
    [Symbol.asyncDispose]: close,
  };
}

async function reset({ bootstrap, nodes }: Kafka): Promise<void> {
  await Promise.all(nodes.filter(({ pid }) => pid === undefined).map((node) => node.start()));
  await using client = new Client({ bootstrap });
  const names = (await client.admin().listTopics())
    .map(({ name }) => name)
    .filter((name) => !name.startsWith("__"));
  if (names.length > 0) await client.admin().deleteTopics(names);
  await client.admin().deleteAcls([{ host: "*" }]);
}

/** Each node has a PLAINTEXT listener, a SASL_SSL listener and one for mutual TLS. */
async function startKafka(version: string, settings: Settings) {
  const directory = mkdtempSync(join(tmpdir(), "kafka-certificates-"));
  process.once("exit", () => rmSync(directory, { recursive: true, force: true }));
  // Vitest ends its workers with this signal, which would skip the handlers that stop Kafka.
  process.once("SIGTERM", () => process.exit());
  const listeners = (await freePorts(2 * nodeIds.length)).map((port) => ({
    address: `127.0.0.1:${port}`,
    isRunning: true,
  }));
  const [saslNodes, mtlsNodes] = [
    listeners.slice(0, nodeIds.length),
    listeners.slice(nodeIds.length),
  ];
  const sasl = await secureCluster({ directory, nodes: () => saslNodes });
  const mtls = await secureCluster({ directory, nodes: () => mtlsNodes, authentication: "mtls" });
  const password = sasl.admin.password ?? "";
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(version),
    nodeCount: nodeIds.length,
    javaFlags: ["-XX:TieredStopAtLevel=1"],
    settings: {
      ...noRetentionChecks,
      ...settings,
      ...commonSettings,
      ...(await securitySettings(directory, password)),
    },
    extraListeners: (nodeId) => [
      `SASL_SSL://${saslNodes[nodeId - 1]?.address}`,
      `SSL://${mtlsNodes[nodeId - 1]?.address}`,
    ],
    formatFlags: ["256", "512"].map(
      (bits) => `--add-scram=SCRAM-SHA-${bits}=[name=admin,password=${password}]`,
    ),
  });
  const { nodes } = kafka;
  const bootstrap = nodes.map(({ address }) => `${address.host}:${address.port}`).join(",");
  return { bootstrap, nodes, sasl, mtls, dispose: () => kafka[Symbol.dispose]() };
}

async function securitySettings(directory: string, password: string): Promise<Settings> {
  const certificates = await CertificateDirectory.open(directory);
  const stores = await certificates.issueNode({ nodeId: 1, hosts: ["127.0.0.1", "localhost"] });
  const modules = "org.apache.kafka.common.security";
  const scram = `${modules}.scram.ScramLoginModule required;`;
  const plain = `${modules}.plain.PlainLoginModule required user_admin="${password}";`;
  return {
    "listener.security.protocol.map":
      "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL",
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": stores.keyStoreFile,
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": stores.trustStoreFile,
    "listener.name.ssl.ssl.client.auth": "required",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512,SCRAM-SHA-256,PLAIN",
    "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config": scram,
    "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config": scram,
    "listener.name.sasl_ssl.plain.sasl.jaas.config": plain,
  };
}
