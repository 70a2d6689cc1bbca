import type { Cluster } from "@sordini/testing";
import { until } from "@sordini/toolkit/until";
import { type Scenario, sortLines } from "../scenario.ts";

const exception = /org\.apache\.kafka\.common\.errors\.\w+/;

export const cluster: Scenario = {
  name: "cluster",
  steps: [
    { line: "kafka-cluster.sh cluster-id -b SERVER" },
    { line: "kafka-cluster.sh cluster-id --config FILE", files: { FILE: "" } },
    { line: "kafka-cluster.sh list-endpoints" },
    { line: "kafka-cluster.sh unregister --id 9", stderr: exception },
    {
      line: "kafka-broker-api-versions.sh --bootstrap-server 127.0.0.1:1",
      stderr: /Request METADATA failed on brokers/,
    },
    {
      line: "kafka-topics.sh --list --bootstrap-server 127.0.0.1:1 --command-config FILE",
      files: { FILE: "default.api.timeout.ms=500\nrequest.timeout.ms=500\n" },
      stderr: exception,
      // Each client has its own words for a timeout.
      normalize: (stdout) => stdout.replace(/ : .*/, " : REASON"),
    },
  ],
};

const onController = "--bootstrap-controller 127.0.0.1:CONTROLLER_PORT";

/** Hides directory ids, offsets, epochs and times, and the padding that depends on them. */
function withoutProgress(stdout: string): string {
  return stdout
    .replaceAll(/[\w-]{16}A{6}/g, "DIRECTORY")
    .replaceAll(/(?<=(Epoch|Watermark): +|\t)\d+( ms ago)? */g, "N$2");
}

export const controllers: Scenario = {
  name: "controllers",
  steps: [
    ...[
      `kafka-metadata-quorum.sh ${onController} describe --status`,
      `kafka-metadata-quorum.sh ${onController} describe --replication --human-readable`,
      "kafka-metadata-quorum.sh --bootstrap-server SERVER describe --status",
      `kafka-features.sh ${onController} describe`,
    ].map((line) => ({ line, normalize: withoutProgress })),
    { line: `kafka-cluster.sh cluster-id ${onController}` },
    { line: `kafka-cluster.sh list-endpoints ${onController}` },
    { line: `kafka-cluster.sh unregister --id 9 ${onController}`, stderr: exception },
    { line: "kafka-cluster.sh cluster-id --bootstrap-controller SERVER", stderr: exception },
  ],
};

const describe = "kafka-topics.sh --describe";

export const brokerDown: Scenario = {
  name: "broker-down",
  cluster: { brokers: 3, nodeSettings: (nodeId) => ({ "broker.rack": `zone-${nodeId}` }) },
  async prepare({ cluster, client, cleanup }) {
    const admin = client.admin();
    const placements = [
      [1, 2],
      [1, 3],
    ];
    const assignments = placements.map((replicas, partition) => ({ partition, replicas }));
    await admin.createTopics([
      { name: "orders", assignments, config: { "min.insync.replicas": "2" } },
      { name: "audit", assignments: [{ partition: 0, replicas: [3] }] },
    ]);
    await cluster.node(3).stop();
    cleanup.defer(() => cluster.node(3).start());
    await until(
      () => "broker 3 is fenced",
      async () => {
        return (await admin.describeCluster()).brokers.some(({ fenced }) => fenced);
      },
    );
  },
  steps: [
    { line: describe },
    { line: `${describe} --under-replicated-partitions` },
    { line: `${describe} --unavailable-partitions` },
    { line: `${describe} --under-min-isr-partitions` },
    { line: `${describe} --at-min-isr-partitions` },
    { line: "kafka-cluster.sh list-endpoints --include-fenced-brokers" },
    // Kafka's tool orders the brokers by a hash of their ports.
    { line: "kafka-broker-api-versions.sh", normalize: brokerLines },
  ],
};

function brokerLines(stdout: string): string {
  return sortLines(stdout.replaceAll(/^\t.*\n/gm, "").replaceAll(/:\d+ /g, ":PORT# "));
}

const files = { FILE: propertiesOf };
const withWrongPassword = {
  FILE: (cluster: Cluster) => propertiesOf(cluster).replace('password="', 'password="wrong'),
};

export const secure: Scenario = {
  name: "secure",
  cluster: { secure: true },
  steps: [
    { line: "kafka-broker-api-versions.sh --command-config FILE", files },
    { line: "kafka-topics.sh --command-config FILE --create --topic orders", files },
    {
      line: "kafka-configs.sh --command-config FILE --alter --user bob --add-config-file CONFIGS",
      files: { ...files, CONFIGS: "SCRAM-SHA-512=password=secret\n" },
    },
    {
      line: "kafka-broker-api-versions.sh --command-config FILE",
      files: withWrongPassword,
      stderr: exception,
    },
  ],
};

function propertiesOf({ javaProperties }: Cluster): string {
  // On a busy machine, a new JVM needs longer than the default of 5 s to log in.
  return Object.entries({ ...javaProperties, "request.timeout.ms": 60_000 })
    .map(([key, value]) => `${key}=${value}\n`)
    .join("");
}
