import { moveConfigsOf } from "./move-shape.ts";
import { dayMs, earlyExpirationMs, producerExpirationMs, sessionMs, type Shape } from "./shape.ts";
import { storeConfigsOf } from "./store-shape.ts";

/** Returns the settings that every node has in its server.properties. */
export function staticConfigsOf(shape: Shape): ReadonlyMap<string, string> {
  const { retention, timestampMsMax } = shape;
  return new Map([
    ["num.partitions", `${shape.partitions}`],
    ...replicationConfigsOf(shape),
    ["log.index.interval.bytes", `${shape.indexIntervalBytes}`],
    ["sordini.log.durability", shape.durability],
    ...(shape.hasDefaultRetention
      ? []
      : [["log.retention.ms", `${retention.retentionMs}`] as const]),
    ["log.retention.bytes", `${retention.retentionBytes}`],
    ["log.roll.ms", `${shape.segmentMs}`],
    ["message.max.bytes", `${shape.messageBytesMax}`],
    ...groupConfigsOf(),
    ...transactionConfigsOf(shape),
    ...moveConfigsOf(shape),
    ...storeConfigsOf(shape),
    ["log.message.timestamp.type", shape.timestampType],
    ["compression.type", shape.compression],
    ["log.message.timestamp.before.max.ms", `${timestampMsMax.before}`],
    ["log.message.timestamp.after.max.ms", `${timestampMsMax.after}`],
    ["sordini.log.scrubber.backoff.ms", "2000"],
    ["log.cleaner.backoff.ms", `${shape.cleanerBackoffMs || dayMs}`],
    ["sordini.producer.state.max.entries", `${shape.producerEntriesMax || 1_000_000}`],
    ...(shape.expiresProducers ? shortExpirations : []),
    ...Object.entries(shape.configs ?? {}),
  ]);
}

const shortExpirations = [
  ["producer.id.expiration.ms", `${producerExpirationMs}`],
  ["sordini.producer.id.early.expiration.ms", `${earlyExpirationMs}`],
] as const;

function replicationConfigsOf(shape: Shape): readonly (readonly [string, string])[] {
  if (shape.hasAutomaticFactors === true) return [];
  return [
    ["default.replication.factor", `${shape.replicationFactor}`],
    ["offsets.topic.replication.factor", `${shape.replicationFactor}`],
    ["transaction.state.log.replication.factor", `${shape.replicationFactor}`],
    ["min.insync.replicas", `${shape.minInsync}`],
    ["transaction.state.log.min.isr", `${shape.minInsync}`],
  ];
}

function groupConfigsOf(): readonly (readonly [string, string])[] {
  return [
    ["offsets.topic.num.partitions", "2"],
    ["group.initial.rebalance.delay.ms", "50"],
    ["group.min.session.timeout.ms", "100"],
    ["group.consumer.session.timeout.ms", `${sessionMs}`],
    ["group.consumer.min.session.timeout.ms", `${sessionMs}`],
    ["group.consumer.min.heartbeat.interval.ms", "100"],
    ["offsets.retention.check.interval.ms", "500"],
  ];
}

function transactionConfigsOf(shape: Shape): readonly (readonly [string, string])[] {
  return [
    ["transaction.state.log.num.partitions", "2"],
    ["transaction.abort.timed.out.transaction.cleanup.interval.ms", `${shape.timeoutGraceMs}`],
    ["sordini.transactions.strict.connection.check", `${shape.checksConnectionsStrictly}`],
    ["transactional.id.expiration.ms", `${shape.expiresTransactionalIds ? 400 : dayMs}`],
  ];
}
