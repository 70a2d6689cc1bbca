// Recreates the `bin` directory of Kafka's release archive, which is not published to Maven, on top
// of Kafka's jars, which are.

import { existsSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { installDirectory } from "./install.ts";
import { connectorsVersion, kafkaClassPath } from "./java.ts";

/** The main class that each of Kafka's shell tools starts. */
export const toolClasses: Readonly<Record<string, string>> = {
  "kafka-broker-api-versions.sh": "org.apache.kafka.tools.BrokerApiVersionsCommand",
  "kafka-topics.sh": "org.apache.kafka.tools.TopicCommand",
  "kafka-configs.sh": "org.apache.kafka.tools.ConfigCommand",
  "kafka-console-producer.sh": "org.apache.kafka.tools.ConsoleProducer",
  "kafka-console-consumer.sh": "org.apache.kafka.tools.consumer.ConsoleConsumer",
  "kafka-consumer-groups.sh": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
  "kafka-consumer-perf-test.sh": "org.apache.kafka.tools.ConsumerPerformance",
  "kafka-console-share-consumer.sh": "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
  "kafka-share-groups.sh": "org.apache.kafka.tools.consumer.group.ShareGroupCommand",
  "kafka-share-consumer-perf-test.sh": "org.apache.kafka.tools.ShareConsumerPerformance",
  "kafka-verifiable-consumer.sh": "org.apache.kafka.tools.VerifiableConsumer",
  "kafka-producer-perf-test.sh": "org.apache.kafka.tools.ProducerPerformance",
  "kafka-verifiable-producer.sh": "org.apache.kafka.tools.VerifiableProducer",
  "kafka-get-offsets.sh": "org.apache.kafka.tools.GetOffsetShell",
  "kafka-delete-records.sh": "org.apache.kafka.tools.DeleteRecordsCommand",
  "kafka-leader-election.sh": "org.apache.kafka.tools.LeaderElectionCommand",
  "kafka-reassign-partitions.sh": "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
  "kafka-metadata-quorum.sh": "org.apache.kafka.tools.MetadataQuorumCommand",
  "kafka-features.sh": "org.apache.kafka.tools.FeatureCommand",
  "kafka-transactions.sh": "org.apache.kafka.tools.TransactionsCommand",
  "kafka-log-dirs.sh": "org.apache.kafka.tools.LogDirsCommand",
  "kafka-acls.sh": "org.apache.kafka.tools.AclCommand",
  "kafka-delegation-tokens.sh": "org.apache.kafka.tools.DelegationTokenCommand",
  "kafka-cluster.sh": "org.apache.kafka.tools.ClusterTool",
  "kafka-storage.sh": "kafka.tools.StorageTool",
};

/** The main class that each of Kafka's server scripts starts. */
const serverClasses: Readonly<Record<string, string>> = {
  "kafka-server-start.sh": "kafka.Kafka",
  "connect-standalone.sh": "org.apache.kafka.connect.cli.ConnectStandalone",
  "connect-distributed.sh": "org.apache.kafka.connect.cli.ConnectDistributed",
};

/**
 * Returns a directory that has Kafka's scripts in `bin` and its jars in `libs`. Throws
 * MissingRuntimeError if Java or Maven is not installed.
 */
export async function installKafkaScripts(): Promise<string> {
  const jars = dirname(await kafkaClassPath(connectorsVersion));
  const home = installDirectory(`kafka-home-${connectorsVersion}`);
  if (!existsSync(join(home, "libs"))) symlinkSync(relative(home, jars), join(home, "libs"));
  mkdirSync(join(home, "bin"), { recursive: true });
  // This class moved in Kafka 4.4.
  const tools = { ...toolClasses, "kafka-configs.sh": "kafka.admin.ConfigCommand" };
  // Like the originals, the tools log only warnings, and the servers also log their progress.
  for (const [logLevel, classes] of Object.entries({ warn: tools, info: serverClasses })) {
    for (const [name, mainClass] of Object.entries(classes)) {
      writeFileSync(join(home, "bin", name), scriptOf({ mainClass, logLevel }), { mode: 0o755 });
    }
  }
  return home;
}

/** The script reads the same variables as Kafka's, but its defaults suit short runs. */
function scriptOf({ mainClass, logLevel }: { mainClass: string; logLevel: string }): string {
  return `#!/bin/sh
exec java \${KAFKA_HEAP_OPTS:--Xmx512m} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \\
  -Dorg.slf4j.simpleLogger.defaultLogLevel=${logLevel} $KAFKA_OPTS \\
  -cp "\${CLASSPATH:+$CLASSPATH:}$(dirname "$0")/../libs/*" ${mainClass} "$@"
`;
}
