import { nearestNames } from "@sordini/base";

/** Our option, and what kafkajs, librdkafka, Java's client and the command line call it. */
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
  validateOnly: ["dryRun"],
};

/** The one of the `known` options that `name` probably means: mistyped, or another client's. */
export function meantOption(name: string, known: readonly string[]): string | undefined {
  const given = folded(name);
  const translated = known.find((ours) => otherNames[ours]?.map(folded).includes(given));
  if (translated !== undefined) return translated;
  const [nearest] = nearestNames(given, known.map(folded));
  return known.find((ours) => folded(ours) === nearest);
}

/** `group.id`, `group_id` and `groupId` are one name. */
function folded(name: string): string {
  return name.toLowerCase().replaceAll(/[._-]/g, "");
}
