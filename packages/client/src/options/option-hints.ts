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
  autoCreateTopics: ["allowAutoTopicCreation", "allow.auto.create.topics"],
  name: ["topic"],
  partitions: ["numPartitions"],
  count: ["partitions"],
  assignments: ["replicaAssignment"],
  config: ["configEntries"],
  beforeOffset: ["offset"],
  timestampMs: ["timestamp", "time"],
  delayMs: ["delay", "DelaySeconds"],
  id: ["jobId"],
  totalRateLimit: ["limiter"],
  validateOnly: ["dryRun"],
};

/** Advice on options that belong elsewhere or have no equivalent. */
const advice: readonly (readonly [names: readonly string[], text: string])[] = [
  [["priority"], "jobs have no priorities, so use a separate queue for urgent ones"],
  [["onWaiting"], "the client warns on stderr by default, or through new Client({ logger })"],
  [["ssl"], "use new Client({ tls: true }) or new Client({ tls: { ca, cert, key } })"],
  [["tls", "sasl"], "pass it to new Client(options)"],
  [
    ["security.protocol", "securityProtocol"],
    "pass tls for SSL, sasl for SASL_PLAINTEXT, or both for SASL_SSL",
  ],
  [
    ["rejectUnauthorized"],
    "certificates are always verified, so pass the cluster's CA as ca. verifyHostname: false " +
      "skips only the check of the host name",
  ],
  [["oauthBearerProvider"], "pass token, a function that returns the token as a string"],
  [
    ["transactionalId"],
    "pass it to client.producer(options) or to consumer.run(topics, handler, options)",
  ],
  [
    ["maxInFlightRequests"],
    "remove it, because an idempotent producer keeps records in order without it",
  ],
  [
    ["autoCommit"],
    "use client.consumer({ autoCommitMs: false }). A run with a transactionalId needs neither",
  ],
];

/** Returns what to do about an option that was not accepted, if it is a well-known mistake. */
export function adviceOnOption(name: string): string | undefined {
  return advice.find(([names]) => names.includes(name))?.[1];
}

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
