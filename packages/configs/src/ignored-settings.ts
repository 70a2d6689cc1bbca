import { anyText, boolean, type ConfigType, double, integer } from "./config-types.ts";
import { type IgnoredImpact, reportedUnless } from "./ignored-impact.ts";
import { parseList } from "./java-syntax.ts";
import { reportersAdvice } from "./unsupported-keys.ts";

// Broker settings that have no effect. They are validated, stored and described with the types and
// defaults of Kafka 4.4, so that files and tools that use them keep working. A setting that
// promises safety does not belong here: it is honoured, or listed in unsupported-keys.ts.

type IgnoredSettings = Readonly<
  Record<
    string,
    readonly [type: ConfigType<unknown>, defaultValue: string | null, impact: IgnoredImpact]
  >
>;

const forever = "9223372036854775807";

/** The ignored settings that Kafka allows to change at run time. */
export const ignoredDynamicSettings: IgnoredSettings = {
  "background.threads": [integer("int", { min: 1 }), "10", "tuning"],
  "follower.fetch.last.tiered.offset.enable": [boolean(), "false", "tuning"],
  "group.consumer.assignment.interval.ms": [integer("int", { min: 0 }), "1000", "tuning"],
  "group.coordinator.cached.buffer.max.bytes": [
    integer("int", { min: 524288 }),
    "1048588",
    "tuning",
  ],
  "group.share.assignment.interval.ms": [integer("int", { min: 0 }), "1000", "tuning"],
  "group.streams.assignment.interval.ms": [integer("int", { min: 0 }), "1000", "unreachable"],
  "log.cleaner.io.buffer.load.factor": [double(), "0.9", "tuning"],
  "log.cleaner.io.buffer.size": [integer("int", { min: 0 }), "524288", "tuning"],
  "log.cleaner.threads": [
    integer("int", { min: 0 }),
    "1",
    {
      when: (value) => Number(value) === 0,
      advice: "set log.cleaner.enable=false to stop compaction",
    },
  ],
  "metric.reporters": [
    anyText("list"),
    "",
    {
      when: (value) => parseList(value).some((name) => !name.endsWith(".JmxReporter")),
      advice: reportersAdvice,
    },
  ],
  "num.io.threads": [integer("int", { min: 1 }), "8", "tuning"],
  "num.network.threads": [integer("int", { min: 1 }), "3", "tuning"],
  "num.recovery.threads.per.data.dir": [integer("int", { min: 1 }), "2", "tuning"],
  "num.replica.fetchers": [integer("int", { min: 1 }), "1", "tuning"],
  "remote.fetch.max.wait.ms": [integer("int", { min: 1 }), "500", "tuning"],
  "remote.list.offsets.request.timeout.ms": [integer("long", { min: 1 }), "30000", "tuning"],
  "remote.log.index.file.cache.total.size.bytes": [
    integer("long", { min: 1 }),
    "1073741824",
    "tuning",
  ],
  "remote.log.manager.copier.thread.pool.size": [integer("int", { min: 1 }), "10", "tuning"],
  "remote.log.manager.copy.max.bytes.per.second": [
    integer("long", { min: 1 }),
    forever,
    reportedUnless(forever, "uploads to the object store are not throttled"),
  ],
  "remote.log.manager.expiration.thread.pool.size": [integer("int", { min: 1 }), "10", "tuning"],
  "remote.log.manager.fetch.max.bytes.per.second": [
    integer("long", { min: 1 }),
    forever,
    reportedUnless(forever, "use consumer_byte_rate quotas to limit reads of tiered records"),
  ],
  "remote.log.manager.follower.thread.pool.size": [integer("int", { min: 1 }), "2", "tuning"],
  "remote.log.reader.threads": [integer("int", { min: 1 }), "10", "tuning"],
  "replica.alter.log.dirs.io.max.bytes.per.second": [
    integer("long", { min: 0 }),
    forever,
    "unreachable",
  ],
  "share.coordinator.cached.buffer.max.bytes": [
    integer("int", { min: 524288 }),
    "1048588",
    "tuning",
  ],
  "transaction.partition.verification.enable": [
    boolean(),
    "true",
    reportedUnless("true", "transactional writes are always verified"),
  ],
};

/** The ignored settings that Kafka reads only at startup. */
export const ignoredStaticSettings: IgnoredSettings = {
  "controller.quorum.append.linger.ms": [integer("int", { min: 0 }), "25", "tuning"],
  "controller.quorum.election.backoff.max.ms": [integer("int", { min: 0 }), "1000", "tuning"],
  "controller.quorum.fetch.max.bytes": [integer("int", { min: 1 }), "1048576", "tuning"],
  "controller.quorum.fetch.snapshot.max.bytes": [integer("int", { min: 1 }), "1048576", "tuning"],
  "controller.quorum.request.timeout.ms": [integer("int", { min: 0 }), "2000", "tuning"],
  "controller.quorum.retry.backoff.ms": [integer("int", { min: 0 }), "20", "tuning"],
  "controller.socket.timeout.ms": [integer("int"), "30000", "tuning"],
  "delete.records.purgatory.purge.interval.requests": [integer("int"), "1", "tuning"],
  "fetch.purgatory.purge.interval.requests": [integer("int"), "1000", "tuning"],
  "group.consumer.max.assignment.interval.ms": [integer("int", { min: 0 }), "15000", "tuning"],
  "group.consumer.migration.policy": [
    anyText("string"),
    "bidirectional",
    reportedUnless("bidirectional", "a running group can always change its protocol"),
  ],
  "group.consumer.min.assignment.interval.ms": [integer("int", { min: 0 }), "0", "tuning"],
  "group.coordinator.append.linger.ms": [integer("int", { min: -1 }), "-1", "tuning"],
  "group.coordinator.background.threads": [integer("int", { min: 1 }), "2", "tuning"],
  "group.coordinator.rebalance.protocols": [
    anyText("list"),
    "classic,consumer",
    {
      when: (value) => !parseList(value.toLowerCase()).includes("consumer"),
      advice: "the consumer protocol (KIP-848) cannot be disabled",
    },
  ],
  "group.coordinator.threads": [integer("int", { min: 1 }), "4", "tuning"],
  "initial.broker.registration.timeout.ms": [integer("int"), "60000", "tuning"],
  "log.dir.failure.timeout.ms": [integer("long", { min: 1 }), "30000", "tuning"],
  "log.flush.offset.checkpoint.interval.ms": [integer("int", { min: 0 }), "60000", "tuning"],
  "log.flush.scheduler.interval.ms": [
    integer("long"),
    forever,
    reportedUnless(forever, "set log.flush.interval.ms instead"),
  ],
  "log.flush.start.offset.checkpoint.interval.ms": [integer("int", { min: 0 }), "60000", "tuning"],
  "max.incremental.fetch.session.cache.slots": [integer("int", { min: 0 }), "1000", "tuning"],
  "max.request.partition.size.limit": [integer("int", { min: 1 }), "2000", "tuning"],
  "metadata.log.max.snapshot.interval.ms": [integer("long", { min: 0 }), "3600000", "tuning"],
  "metadata.log.segment.bytes": [integer("int", { min: 8388608 }), "1073741824", "tuning"],
  "metadata.log.segment.ms": [integer("long"), "604800000", "tuning"],
  "metadata.max.idle.interval.ms": [integer("int", { min: 0 }), "500", "tuning"],
  "metadata.max.retention.bytes": [integer("long"), "104857600", "tuning"],
  "metadata.max.retention.ms": [integer("long"), "604800000", "tuning"],
  "metrics.num.samples": [integer("int", { min: 1 }), "2", "tuning"],
  "metrics.recording.level": [anyText("string"), "INFO", "tuning"],
  "metrics.sample.window.ms": [integer("long", { min: 1 }), "30000", "tuning"],
  "num.replica.alter.log.dirs.threads": [integer("int"), null, "unreachable"],
  "offsets.commit.timeout.ms": [integer("int", { min: 1 }), "5000", "tuning"],
  "offsets.load.buffer.size": [integer("int", { min: 1 }), "5242880", "tuning"],
  "offsets.topic.compression.codec": [integer("int"), "0", "tuning"],
  "producer.purgatory.purge.interval.requests": [integer("int"), "1000", "tuning"],
  "queued.max.request.bytes": [
    integer("long"),
    "-1",
    { when: (value) => Number(value) > 0, advice: "requests count against Sordini's own budgets" },
  ],
  "queued.max.requests": [integer("int", { min: 1 }), "500", "tuning"],
  "quota.window.num": [integer("int", { min: 1 }), "11", "tuning"],
  "quota.window.size.seconds": [integer("int", { min: 1 }), "1", "tuning"],
  "replica.fetch.backoff.ms": [integer("int", { min: 0 }), "1000", "tuning"],
  "replica.fetch.max.bytes": [integer("int", { min: 0 }), "1048576", "tuning"],
  "replica.fetch.min.bytes": [integer("int"), "1", "tuning"],
  "replica.fetch.response.max.bytes": [integer("int", { min: 0 }), "10485760", "tuning"],
  "replica.fetch.wait.max.ms": [integer("int"), "500", "tuning"],
  "replica.high.watermark.checkpoint.interval.ms": [integer("long"), "5000", "tuning"],
  "replica.socket.receive.buffer.bytes": [integer("int"), "65536", "tuning"],
  "replica.socket.timeout.ms": [integer("int"), "30000", "tuning"],
  "request.timeout.ms": [integer("int"), "30000", "tuning"],
  "socket.connection.setup.timeout.max.ms": [integer("long"), "30000", "tuning"],
  "socket.connection.setup.timeout.ms": [integer("long"), "10000", "tuning"],
  "socket.listen.backlog.size": [integer("int", { min: 1 }), "50", "tuning"],
  "socket.receive.buffer.bytes": [integer("int"), "102400", "tuning"],
  "socket.send.buffer.bytes": [integer("int"), "102400", "tuning"],
  "telemetry.max.bytes": [integer("int", { min: 1 }), "1048576", "unreachable"],
  "transaction.remove.expired.transaction.cleanup.interval.ms": [
    integer("int", { min: 1 }),
    "3600000",
    "tuning",
  ],
  "transaction.state.log.load.buffer.size": [integer("int", { min: 1 }), "5242880", "tuning"],
};
