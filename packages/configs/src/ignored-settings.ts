import { anyText, boolean, type ConfigType, double, integer } from "./config-types.ts";

// Broker settings that only tune Kafka's internals, or a feature that Sordini does not have. They
// are validated, stored and described with the types and defaults of Kafka 4.3, so that files and
// tools that use them keep working. None of them has an effect. A setting that promises safety
// does not belong here: it is honoured, or listed in `refusedKeys`.

type IgnoredSettings = Readonly<
  Record<string, readonly [type: ConfigType<unknown>, defaultValue: string | null]>
>;

const forever = "9223372036854775807";

/** The ignored settings that Kafka allows to change at run time. */
export const ignoredDynamicSettings: IgnoredSettings = {
  "background.threads": [integer("int", { min: 1 }), "10"],
  "follower.fetch.last.tiered.offset.enable": [boolean(), "false"],
  "group.consumer.assignment.interval.ms": [integer("int", { min: 0 }), "1000"],
  "group.coordinator.cached.buffer.max.bytes": [integer("int", { min: 524288 }), "1048588"],
  "group.share.assignment.interval.ms": [integer("int", { min: 0 }), "1000"],
  "group.streams.assignment.interval.ms": [integer("int", { min: 0 }), "1000"],
  "log.cleaner.io.buffer.load.factor": [double({ min: 0 }), "0.9"],
  "log.cleaner.io.buffer.size": [integer("int", { min: 0 }), "524288"],
  "log.cleaner.threads": [integer("int", { min: 0 }), "1"],
  "metric.reporters": [anyText("list"), ""],
  "num.io.threads": [integer("int", { min: 1 }), "8"],
  "num.network.threads": [integer("int", { min: 1 }), "3"],
  "num.recovery.threads.per.data.dir": [integer("int", { min: 1 }), "2"],
  "num.replica.fetchers": [integer("int", { min: 1 }), "1"],
  "remote.fetch.max.wait.ms": [integer("int", { min: 1 }), "500"],
  "remote.list.offsets.request.timeout.ms": [integer("long", { min: 1 }), "30000"],
  "remote.log.index.file.cache.total.size.bytes": [integer("long", { min: 1 }), "1073741824"],
  "remote.log.manager.copier.thread.pool.size": [integer("int", { min: 1 }), "10"],
  "remote.log.manager.copy.max.bytes.per.second": [integer("long", { min: 1 }), forever],
  "remote.log.manager.expiration.thread.pool.size": [integer("int", { min: 1 }), "10"],
  "remote.log.manager.fetch.max.bytes.per.second": [integer("long", { min: 1 }), forever],
  "remote.log.manager.follower.thread.pool.size": [integer("int", { min: 1 }), "2"],
  "remote.log.reader.threads": [integer("int", { min: 1 }), "10"],
  "replica.alter.log.dirs.io.max.bytes.per.second": [integer("long", { min: 0 }), forever],
  "share.coordinator.cached.buffer.max.bytes": [integer("int", { min: 524288 }), "1048588"],
  "transaction.partition.verification.enable": [boolean(), "true"],
};

/** The ignored settings that Kafka reads only at startup. */
export const ignoredStaticSettings: IgnoredSettings = {
  "controller.quorum.append.linger.ms": [integer("int", { min: 0 }), "25"],
  "controller.quorum.election.backoff.max.ms": [integer("int", { min: 0 }), "1000"],
  "controller.quorum.fetch.max.bytes": [integer("int", { min: 1 }), "1048576"],
  "controller.quorum.fetch.snapshot.max.bytes": [integer("int", { min: 1 }), "1048576"],
  "controller.quorum.fetch.timeout.ms": [integer("int", { min: 0 }), "2000"],
  "controller.quorum.request.timeout.ms": [integer("int", { min: 0 }), "2000"],
  "controller.quorum.retry.backoff.ms": [integer("int", { min: 0 }), "20"],
  "controller.socket.timeout.ms": [integer("int"), "30000"],
  "delete.records.purgatory.purge.interval.requests": [integer("int"), "1"],
  "fetch.purgatory.purge.interval.requests": [integer("int"), "1000"],
  "group.consumer.assignors": [anyText("list"), "uniform,range"],
  "group.consumer.max.assignment.interval.ms": [integer("int", { min: 0 }), "15000"],
  "group.consumer.migration.policy": [anyText("string"), "bidirectional"],
  "group.consumer.min.assignment.interval.ms": [integer("int", { min: 0 }), "0"],
  "group.coordinator.append.linger.ms": [integer("int", { min: -1 }), "-1"],
  "group.coordinator.background.threads": [integer("int", { min: 1 }), "2"],
  "group.coordinator.rebalance.protocols": [anyText("list"), "classic,consumer"],
  "group.coordinator.threads": [integer("int", { min: 1 }), "4"],
  "initial.broker.registration.timeout.ms": [integer("int"), "60000"],
  "log.dir.failure.timeout.ms": [integer("long", { min: 1 }), "30000"],
  "log.flush.offset.checkpoint.interval.ms": [integer("int", { min: 0 }), "60000"],
  "log.flush.scheduler.interval.ms": [integer("long"), forever],
  "log.flush.start.offset.checkpoint.interval.ms": [integer("int", { min: 0 }), "60000"],
  "max.incremental.fetch.session.cache.slots": [integer("int", { min: 0 }), "1000"],
  "max.request.partition.size.limit": [integer("int", { min: 1 }), "2000"],
  "metadata.log.max.record.bytes.between.snapshots": [integer("long", { min: 1 }), "20971520"],
  "metadata.log.max.snapshot.interval.ms": [integer("long", { min: 0 }), "3600000"],
  "metadata.log.segment.bytes": [integer("int", { min: 8388608 }), "1073741824"],
  "metadata.log.segment.ms": [integer("long"), "604800000"],
  "metadata.max.idle.interval.ms": [integer("int", { min: 0 }), "500"],
  "metadata.max.retention.bytes": [integer("long"), "104857600"],
  "metadata.max.retention.ms": [integer("long"), "604800000"],
  "metrics.num.samples": [integer("int", { min: 1 }), "2"],
  "metrics.recording.level": [anyText("string"), "INFO"],
  "metrics.sample.window.ms": [integer("long", { min: 1 }), "30000"],
  "num.replica.alter.log.dirs.threads": [integer("int"), null],
  "offsets.commit.timeout.ms": [integer("int", { min: 1 }), "5000"],
  "offsets.load.buffer.size": [integer("int", { min: 1 }), "5242880"],
  "offsets.topic.compression.codec": [integer("int"), "0"],
  "producer.purgatory.purge.interval.requests": [integer("int"), "1000"],
  "queued.max.request.bytes": [integer("long"), "-1"],
  "queued.max.requests": [integer("int", { min: 1 }), "500"],
  "quota.window.num": [integer("int", { min: 1 }), "11"],
  "quota.window.size.seconds": [integer("int", { min: 1 }), "1"],
  "replica.fetch.backoff.ms": [integer("int", { min: 0 }), "1000"],
  "replica.fetch.max.bytes": [integer("int", { min: 0 }), "1048576"],
  "replica.fetch.min.bytes": [integer("int"), "1"],
  "replica.fetch.response.max.bytes": [integer("int", { min: 0 }), "10485760"],
  "replica.fetch.wait.max.ms": [integer("int"), "500"],
  "replica.high.watermark.checkpoint.interval.ms": [integer("long"), "5000"],
  "replica.socket.receive.buffer.bytes": [integer("int"), "65536"],
  "replica.socket.timeout.ms": [integer("int"), "30000"],
  "request.timeout.ms": [integer("int"), "30000"],
  "socket.connection.setup.timeout.max.ms": [integer("long"), "30000"],
  "socket.connection.setup.timeout.ms": [integer("long"), "10000"],
  "socket.listen.backlog.size": [integer("int", { min: 1 }), "50"],
  "socket.receive.buffer.bytes": [integer("int"), "102400"],
  "socket.send.buffer.bytes": [integer("int"), "102400"],
  "telemetry.max.bytes": [integer("int", { min: 1 }), "1048576"],
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": [
    integer("int", { min: 1 }),
    "10000",
  ],
  "transaction.remove.expired.transaction.cleanup.interval.ms": [
    integer("int", { min: 1 }),
    "3600000",
  ],
  "transaction.state.log.load.buffer.size": [integer("int", { min: 1 }), "5242880"],
};
