import { nearestNames } from "@sordini/base";

/** Maps each option to its names in kafkajs, librdkafka, the Java client and the CLI. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  bootstrap: ["brokers", "bootstrapServers", "bootstrapBrokers", "metadata.broker.list"],
  connectTimeoutMs: ["connectionTimeout"],
  idempotent: ["enable.idempotence"],
  compression: ["compression.type", "compression.codec"],
  batchBytes: ["batch.size"],
  bufferBytes: ["buffer.memory"],
  requestBytes: ["max.request.size"],
  deliveryTimeoutMs: ["retries", "retry", "message.timeout.ms"],
  partitioner: ["createPartitioner"],
  transactionTimeoutMs: ["transactionTimeout"],
  isolation: ["isolation.level", "readUncommitted"],
  group: ["groupId"],
  instanceId: ["group.instance.id"],
  from: ["fromBeginning", "auto.offset.reset", "offset"],
  fetchBytes: ["maxBytes", "fetch.max.bytes"],
  minBytes: ["fetch.min.bytes"],
  maxWaitMs: ["maxWaitTimeInMs", "fetch.max.wait.ms"],
  name: ["topic"],
  partitions: ["numPartitions"],
  count: ["partitions"],
  assignments: ["replicaAssignment"],
  config: ["configEntries"],
  beforeOffset: ["offset"],
  timestampMs: ["timestamp", "time"],
  validateOnly: ["dryRun"],
};

/** Returns the known option that `name` probably means, allowing for typos and other clients. */
export function suggestOption(name: string, known: readonly string[]): string | undefined {
  const given = normalize(name);
  const translated = known.find((ours) => otherNames[ours]?.map(normalize).includes(given));
  if (translated !== undefined) return translated;
  const [nearest] = nearestNames(given, known.map(normalize));
  return known.find((ours) => normalize(ours) === nearest);
}

/** Normalizes a name, so that `group.id`, `group_id` and `groupId` compare equal. */
function normalize(name: string): string {
  return name.toLowerCase().replaceAll(/[._-]/g, "");
}
