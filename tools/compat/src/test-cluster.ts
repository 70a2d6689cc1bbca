// The cluster tests of the SDK and of Streams get their cluster here, so that `npm run test:kafka`
// can run the same tests against Apache Kafka.

import {
  type Cluster,
  type ClusterOptions,
  type NodeProcess,
  startCluster as startSordini,
} from "@sordini/testing";

/** The version of Apache Kafka under test, or undefined if the tests run against Sordini. */
export const kafkaVersion = process.env["TEST_KAFKA_VERSION"] || undefined;
export const isKafka = kafkaVersion !== undefined;

/** On Kafka, a cluster always has three nodes, and settings of Sordini's own are left out. */
export type TestClusterOptions = Pick<ClusterOptions, "brokers" | "secure" | "settings">;

/** The part of a `Cluster` that Apache Kafka can provide too. */
export interface TestCluster
  extends AsyncDisposable,
    Pick<Cluster, "bootstrap" | "clientOptions" | "kafkajsOptions" | "security" | "close"> {
  readonly nodes: readonly Pick<NodeProcess, "nodeId" | "kill" | "start">[];
}

/** Returns an empty cluster of the product under test. */
export async function startCluster(options: TestClusterOptions = {}): Promise<TestCluster> {
  if (kafkaVersion === undefined) return startSordini(options);
  const { borrowKafka } = await import("./test-kafka.ts");
  return borrowKafka(kafkaVersion, options);
}

/**
 * Returns the client options that give a test a schema registry. Kafka has none, so there a Sordini
 * node serves one over REST.
 */
export async function startRegistry() {
  const cluster = isKafka ? await startSordini({ brokers: 1, http: true }) : undefined;
  const url = cluster?.nodes[0]?.httpUrl;
  const clientOptions = url === undefined ? {} : { schemaRegistry: { url } };
  return { clientOptions, close: async () => cluster?.close() };
}
