import { freePorts, startCluster } from "@sordini/testing";
import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import { type ApacheKafkaNode, startApacheKafka } from "@sordini/toolkit/apache-kafka";
import { kafkaClassPath } from "@sordini/toolkit/java";

/** The listeners of a node under test, which has the id 1. */
export interface Listeners {
  /** On a secure node, the anonymous clients of this listener are super users. */
  readonly plaintext: Address;
  /** Only a secure node has a SASL listener, and an authorizer. */
  readonly sasl?: Address;
  /** Only a replicated cluster has a second node, with the id 2. */
  readonly secondNode?: Address;
}

/** The node or the cluster that a scenario runs against. */
export interface Target extends Listeners {
  /** Shuts a node of a replicated cluster down, and starts it again. */
  readonly restart?: (nodeId: number) => Promise<void>;
}

/** What a scenario requires of its target. */
export interface TargetOptions {
  /** True if the node needs an authorizer and a SASL listener. */
  readonly isSecure?: boolean;
  /** True for two nodes that can be restarted, and that apply retention and compaction promptly. */
  readonly isReplicated?: boolean;
}

export type RunningNode = Target & AsyncDisposable;

/** The users of a secure node's PLAIN mechanism. */
export const users = ["noacls", "viewer", "denied", "notopics", "nogroups", "creator"] as const;
export type User = (typeof users)[number];
export const password = "secret";

const host = "127.0.0.1";

/** The settings of both nodes. */
const sharedSettings = {
  "default.replication.factor": "1",
  "offsets.topic.replication.factor": "1",
  "offsets.topic.num.partitions": "2",
  "group.initial.rebalance.delay.ms": "0",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "50",
  "transaction.state.log.replication.factor": "1",
  "transaction.state.log.min.isr": "1",
  "transaction.state.log.num.partitions": "2",
};

/** Additional settings of both nodes if they are secure. */
const securitySettings = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
  "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_PLAINTEXT",
  "inter.broker.listener.name": "PLAINTEXT",
  "sasl.enabled.mechanisms": "PLAIN",
  "connection.failed.authentication.delay.ms": "0",
  "listener.name.sasl.plain.sasl.jaas.config":
    "org.apache.kafka.common.security.plain.PlainLoginModule required " +
    `${users.map((user) => `user_${user}="${password}"`).join(" ")};`,
};

/** Additional settings of the replicated clusters. */
const replicatedSettings = {
  "auto.leader.rebalance.enable": "false",
  "log.cleaner.backoff.ms": "100",
  "log.retention.check.interval.ms": "100",
  "transaction.state.log.num.partitions": "1",
};

/** Additional settings of the Kafka node, most of which remove delays that make responses vary. */
const kafkaSettings = {
  "controller.quorum.append.linger.ms": "0",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.assignor.offload.enable": "false",
  "errors.deadletterqueue.topic.name.prefix": "diff-",
  "group.share.assignment.interval.ms": "0",
  "group.share.assignor.offload.enable": "false",
  "group.share.min.record.lock.duration.ms": "1000",
  "share.coordinator.state.topic.min.isr": "1",
  "share.coordinator.state.topic.num.partitions": "1",
  "share.coordinator.state.topic.replication.factor": "1",
};

/**
 * Additional settings of the Sordini node. The long session timeout keeps a stall of the machine
 * from fencing the broker, which would change leader epochs.
 */
const sordiniSettings = { "broker.session.timeout.ms": "120000" };

/** Parses `HOST:PORT`. */
export function parseAddress(text: string): Address {
  const { hostname, port } = new URL(`kafka://${text}`);
  return { host: hostname, port: Number(port) };
}

/** Starts a Sordini node with the settings of the differential test. */
export async function startSordini({
  isSecure,
  isReplicated,
}: TargetOptions = {}): Promise<RunningNode> {
  const settings = { ...sharedSettings, ...sordiniSettings };
  if (isReplicated) {
    const cluster = await startCluster({
      brokers: 2,
      settings: { ...settings, ...replicatedSettings },
    });
    return {
      plaintext: parseAddress(cluster.node(1).address),
      secondNode: parseAddress(cluster.node(2).address),
      restart: (nodeId) => restart(cluster.node(nodeId)),
      [Symbol.asyncDispose]: () => cluster.close(),
    };
  }
  if (!isSecure) {
    const cluster = await startCluster({ brokers: 1, settings });
    const plaintext = parseAddress(cluster.bootstrap);
    return { plaintext, [Symbol.asyncDispose]: () => cluster.close() };
  }
  const [port = 0, saslPort = 0, controllerPort = 0] = await freePorts(3);
  const listeners =
    `PLAINTEXT://${host}:${port},SASL://${host}:${saslPort},` +
    `CONTROLLER://${host}:${controllerPort}`;
  const cluster = await startCluster({
    brokers: 1,
    port,
    settings: {
      ...settings,
      ...securitySettings,
      listeners,
      "advertised.listeners": listeners,
      "controller.quorum.voters": `1@${host}:${controllerPort}`,
    },
  });
  return {
    plaintext: { host, port },
    sasl: { host, port: saslPort },
    [Symbol.asyncDispose]: () => cluster.close(),
  };
}

/** Starts an Apache Kafka node with the settings of the differential test. */
export async function startKafka({
  isSecure,
  isReplicated,
}: TargetOptions = {}): Promise<RunningNode> {
  if (isReplicated) return startReplicatedKafka();
  const [port = 0] = await freePorts(1);
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount: 1,
    settings: { ...sharedSettings, ...kafkaSettings, ...(isSecure ? securitySettings : {}) },
    extraListeners: () => (isSecure ? [`SASL://${host}:${port}`] : []),
  });
  return {
    plaintext: kafka.address,
    ...(isSecure ? { sasl: { host, port } } : {}),
    [Symbol.asyncDispose]: () => Promise.resolve(kafka[Symbol.dispose]()),
  };
}

async function startReplicatedKafka(): Promise<RunningNode> {
  const timing = {
    "log.initial.task.delay.ms": "0",
    "replica.fetch.backoff.ms": "50",
    "replica.fetch.wait.max.ms": "50",
  };
  const kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount: 2,
    settings: { ...sharedSettings, ...kafkaSettings, ...replicatedSettings, ...timing },
  });
  const node = (nodeId: number) => kafka.nodes[nodeId - 1] as ApacheKafkaNode;
  return {
    plaintext: node(1).address,
    secondNode: node(2).address,
    restart: (nodeId) => restart(node(nodeId)),
    [Symbol.asyncDispose]: () => Promise.resolve(kafka[Symbol.dispose]()),
  };
}

async function restart(node: { stop(): Promise<unknown>; start(): Promise<void> }): Promise<void> {
  await node.stop();
  await node.start();
}
