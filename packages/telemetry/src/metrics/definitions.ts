// This table defines every metric that a node reports. The writers take names, labels and help
// texts from it, and `npm run gen` turns it into docs/reference/metrics.md.
//
// A name that starts with `kafka_` is the one that kafka_exporter or Strimzi's rules use, so that
// their dashboards work. Metrics that neither of them has start with `sordini_`.

export interface MetricDefinition<Label extends string = string> {
  readonly type: "gauge" | "counter" | "histogram";
  readonly labels: readonly Label[];
  readonly help: string;
}

export interface MetricSection {
  readonly title: string;
  /** Says which nodes report the section's metrics on `/metrics`. */
  readonly reportedBy: string;
  /** Whether `/metrics/cluster` has these metrics too, for the whole cluster. */
  readonly isClusterWide: boolean;
  readonly metrics: Readonly<Record<string, MetricDefinition>>;
}

const ofPartition = ["topic", "partition"] as const;
const ofGroupTopic = ["consumergroup", "topic"] as const;
const ofGroupPartition = ["consumergroup", "topic", "partition"] as const;

const cluster = {
  kafka_brokers: gauge("The number of brokers that are registered and not fenced."),
  kafka_broker_info: gauge(
    "1 for each broker that is registered and not fenced, with its first advertised address.",
    ["id", "address"],
  ),
  kafka_topic_partitions: gauge("The number of partitions of the topic.", ["topic"]),
};

const partitions = {
  kafka_topic_partition_current_offset: gauge("The high watermark.", ofPartition),
  kafka_topic_partition_oldest_offset: gauge("The log start offset.", ofPartition),
  kafka_topic_partition_leader: gauge("The id of the leader, or -1 if there is none.", ofPartition),
  kafka_topic_partition_replicas: gauge("The number of assigned replicas.", ofPartition),
  kafka_topic_partition_in_sync_replica: gauge("The number of in-sync replicas.", ofPartition),
  kafka_topic_partition_leader_is_preferred: gauge(
    "1 if the first replica is the leader, and otherwise 0.",
    ofPartition,
  ),
  kafka_topic_partition_under_replicated_partition: gauge(
    "1 if a replica is out of sync, and otherwise 0. A replica that a move adds does not count.",
    ofPartition,
  ),
};

const groups = {
  kafka_consumergroup_members: gauge("The number of members.", ["consumergroup"]),
  kafka_consumergroup_current_offset: gauge(
    "The committed offset, or -1 if the group has not committed one for this partition.",
    ofGroupPartition,
  ),
  kafka_consumergroup_current_offset_sum: gauge(
    "The sum of the committed offsets in the topic.",
    ofGroupTopic,
  ),
  kafka_consumergroup_lag: gauge(
    "The high watermark minus the committed offset. It is -1 without a commit, and otherwise " +
      "never negative.",
    ofGroupPartition,
  ),
  kafka_consumergroup_lag_sum: gauge(
    "The sum of the lag in those partitions of the topic that have a committed offset.",
    ofGroupTopic,
  ),
  sordini_consumergroup_lag_seconds: gauge(
    "The age of the oldest record after the committed offset, or 0 if the group has no lag.",
    ofGroupPartition,
  ),
  sordini_consumergroup_last_commit_age_seconds: gauge(
    "The time since the group last committed an offset.",
    ["consumergroup"],
  ),
};

const ofQueueTopic = ["queue", "topic"] as const;

const queues = {
  sordini_queue_workers: gauge("The number of members of the share group.", ["queue"]),
  sordini_queue_paused: gauge("1 if the queue is paused, or else 0.", ofQueueTopic),
  sordini_queue_ready_jobs: gauge("The jobs that a worker could take now.", ofQueueTopic),
  sordini_queue_active_jobs: gauge("The jobs that workers hold.", ofQueueTopic),
  sordini_queue_retrying_jobs: gauge("The jobs that wait for their backoff to end.", ofQueueTopic),
  sordini_queue_dead_lettering_jobs: gauge(
    "The jobs that have failed for good, and are not in the dead-letter topic yet.",
    ofQueueTopic,
  ),
  sordini_queue_dead_jobs: gauge(
    "The jobs that have failed for good, and have not been retried, removed or redriven.",
    ofQueueTopic,
  ),
  sordini_queue_expired_jobs: gauge(
    "The unfinished jobs that retention or a deletion has removed since the last reset.",
    ofQueueTopic,
  ),
  sordini_queue_oldest_job_age_seconds: gauge(
    "The age of the first unfinished job, or 0 if there is none.",
    ofQueueTopic,
  ),
};

const apps = {
  sordini_streams_app_crashed: gauge(
    "1 if the app has no instance, and the last one failed or was killed.",
    ["streams_app"],
  ),
  sordini_streams_app_recent_error: gauge(
    "1 if an error has stopped an instance, or refused its start, within ten minutes.",
    ["streams_app"],
  ),
  sordini_streams_app_dropping: gauge(
    "1 if the app has recently dropped late records without a late option.",
    ["streams_app"],
  ),
  sordini_streams_app_records: gauge(
    "The app's counts since its last reset. `kind` is a field of `app.counts`, such as `late`.",
    ["streams_app", "kind"],
  ),
};

const schedules = {
  sordini_scheduled_jobs: gauge("The scheduled records that have not been delivered.", ["topic"]),
  sordini_scheduled_jobs_late_seconds: gauge(
    "How long ago the earliest of them was due, or 0 if none is due.",
    ["topic"],
  ),
};

const freshness = {
  sordini_metrics_missing_brokers: gauge(
    "The number of brokers whose offsets this response needs but lacks, because they have not " +
      "responded recently. The series that depend on them are left out.",
  ),
  sordini_metrics_omitted_groups: gauge(
    "The number of groups that are left out because their coordinator has too many series.",
  ),
};

const replication = {
  kafka_server_replicamanager_partitioncount: gauge("The number of replicas on this broker."),
  kafka_server_replicamanager_leadercount: gauge(
    "The number of partitions that this broker leads.",
  ),
  kafka_server_replicamanager_underreplicatedpartitions: gauge(
    "The number of partitions that this broker leads and that have an out-of-sync replica. " +
      "A replica that a move adds does not count.",
  ),
  kafka_server_replicamanager_underminisrpartitioncount: gauge(
    "The number of partitions that this broker leads and that have fewer in-sync replicas than " +
      "min.insync.replicas.",
  ),
  kafka_server_replicamanager_isrshrinks_total: counter(
    "How often a replica has left the ISR of a partition that this broker leads.",
  ),
  kafka_server_replicamanager_isrexpands_total: counter(
    "How often a replica has joined the ISR of a partition that this broker leads.",
  ),
  kafka_server_replicamanager_reassigningpartitions: gauge(
    "The number of partitions that this broker leads and that are being moved.",
  ),
  sordini_reassignment_remaining_bytes: gauge(
    "The bytes that moves still have to copy from this broker, as the leader.",
  ),
  kafka_cluster_partition_underminisr: gauge(
    "1 if the partition has fewer in-sync replicas than min.insync.replicas, and otherwise 0.",
    ofPartition,
  ),
  kafka_cluster_partition_atminisr: gauge(
    "1 if the partition has exactly min.insync.replicas in-sync replicas, and otherwise 0.",
    ofPartition,
  ),
  kafka_cluster_partition_replicascount: gauge("The number of assigned replicas.", ofPartition),
  sordini_health_finding: gauge(
    "How many nodes, disks or partitions a finding of `sordini cluster health` affects, or 0. " +
      "The first three brokers report the whole cluster, and the others only themselves.",
    ["code", "severity", "scope"],
  ),
  sordini_broker_fenced: gauge("1 if this broker may not lead partitions, and otherwise 0."),
  sordini_budget_used: gauge(
    "What all principals use of a budget, in the unit that its name ends with.",
    ["budget"],
  ),
  sordini_budget_limit: gauge("The size of the budget.", ["budget"]),
  sordini_budget_portion_used_ratio: gauge(
    "The fraction of its portion that a principal uses, for the budget's five largest principals.",
    ["budget", "principal"],
  ),
  sordini_broker_controller_connected: gauge(
    "1 if this broker has a session with the active controller, and otherwise 0.",
  ),
  sordini_broker_stalled_partitions: gauge(
    "The number of partitions that cannot commit records because this broker has lost the " +
      "connection to their leader or, as the leader, to an in-sync follower. The active " +
      "controller ends this state within seconds, so it lasts only if there is none.",
  ),
};

const traffic = {
  kafka_server_brokertopicmetrics_bytesin_total: counter(
    "The bytes of the record batches that producers have written.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_bytesout_total: counter(
    "The bytes of the record batches that consumers have fetched.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_messagesin_total: counter(
    "The number of records that producers have written.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_totalproducerequests_total: counter(
    "The number of produce requests, counted once for each of their partitions.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_failedproducerequests_total: counter(
    "The number of partitions of produce requests that have failed.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_totalfetchrequests_total: counter(
    "The number of fetch responses, counted once for each of their partitions.",
    ["topic"],
  ),
  kafka_server_brokertopicmetrics_failedfetchrequests_total: counter(
    "The number of partitions of fetch responses that have failed.",
    ["topic"],
  ),
};

const requests = {
  sordini_request_duration_seconds: histogram(
    "The time from the start of a request to its response. For fetch, it leaves out the wait " +
      "for new records. For joinGroup and syncGroup, it includes the wait for other members.",
    ["api"],
  ),
  sordini_request_errors_total: counter(
    "The number of requests that have failed as a whole. For produce and fetch, it counts each " +
      "partition that has failed.",
    ["api", "error"],
  ),
  sordini_throttled_requests_total: counter("How often a quota has made a client wait.", ["quota"]),
  sordini_throttle_seconds_total: counter("The sum of those waits.", ["quota"]),
};

const objectStore = {
  sordini_object_store_failing: gauge("1 if this broker has an error from the object store."),
  sordini_upload_lag_seconds: gauge(
    "The longest time for which a partition's upload has been behind. Up to 420 is normal.",
  ),
  sordini_upload_lag_bytes: gauge("The estimated size of the records that await their upload."),
  sordini_upload_bytes_total: counter("The bytes of the records that this broker has uploaded."),
  sordini_upload_failures_total: counter("The uploads that have failed. They are retried."),
  sordini_object_store_deleted_objects_total: counter("The unused objects that were deleted."),
  sordini_backup_age_seconds: gauge(
    "The age of the newest complete backup. Every broker reports it, once there is one.",
  ),
};

const logs = {
  kafka_log_log_size: gauge("The size of this broker's replica, in bytes.", ofPartition),
  sordini_log_scrubbed_bytes_total: counter("The bytes that the scrubber has read."),
  sordini_log_corrupt_ranges_total: counter("The corrupt ranges found in this broker's logs."),
  sordini_log_repaired_ranges_total: counter("The corrupt ranges that this broker has repaired."),
  kafka_log_logmanager_offlinelogdirectorycount: gauge(
    "The number of log directories whose disk is full or has failed.",
  ),
  sordini_fsync_duration_seconds: histogram("The duration of each fsync in the log directory."),
};

const controller = {
  kafka_controller_kafkacontroller_activecontrollercount: gauge(
    "1 on the active controller, and 0 on the others.",
  ),
  kafka_controller_kafkacontroller_offlinepartitionscount: gauge(
    "On the active controller, the number of partitions without a leader. It is 0 on the others.",
  ),
  kafka_controller_kafkacontroller_fencedbrokercount: gauge(
    "On the active controller, the number of fenced brokers. It is 0 on the others.",
  ),
  kafka_controller_controllerstats_uncleanleaderelections_total: counter(
    "How often this controller has elected a leader that was not in sync.",
  ),
  kafka_server_raftmetrics_current_leader: gauge(
    "The id of the quorum's leader, or -1 if this controller knows none.",
  ),
  kafka_server_raftmetrics_current_epoch: gauge("The current epoch (term) of the quorum."),
  kafka_server_raftmetrics_high_watermark: gauge("The end of the committed metadata log."),
  kafka_server_raftmetrics_log_end_offset: gauge("The end of this controller's metadata log."),
};

const node = {
  sordini_node_info: gauge("Always 1. The labels describe this node.", [
    "node_id",
    "cluster_id",
    "host",
    "roles",
    "version",
  ]),
  sordini_disk_free_bytes: gauge("The free space of the directory's file system.", ["directory"]),
  sordini_disk_size_bytes: gauge("The size of the directory's file system.", ["directory"]),
  sordini_quarantined_bytes: gauge(
    "The size of what `sordini quarantine list` shows for this node.",
    ["kind"],
  ),
  sordini_certificate_expiry_timestamp_seconds: gauge(
    "When this node's TLS certificate for the listener, or its CA, expires (in Unix time).",
    ["listener"],
  ),
  sordini_connections: gauge("The number of open connections, including those of other nodes.", [
    "listener",
    "protocol",
  ]),
  sordini_authentication_failures_total: counter(
    "The number of failed logins, including client certificates that were rejected.",
    ["listener"],
  ),
};

const runtime = {
  process_cpu_seconds_total: counter("The user and system CPU time of the process."),
  process_cpu_user_seconds_total: counter("The user CPU time of the process."),
  process_cpu_system_seconds_total: counter("The system CPU time of the process."),
  process_start_time_seconds: gauge("When the process started, in seconds since the epoch."),
  process_resident_memory_bytes: gauge("The resident memory of the process."),
  process_open_fds: gauge("The number of open file descriptors (only on Linux)."),
  process_max_fds: gauge("The limit on open file descriptors (only on Linux)."),
  nodejs_heap_size_used_bytes: gauge("The used part of the JavaScript heap."),
  nodejs_heap_size_total_bytes: gauge("The size of the JavaScript heap."),
  nodejs_external_memory_bytes: gauge("The memory of buffers outside the JavaScript heap."),
  nodejs_gc_duration_seconds: histogram("The duration of each garbage collection.", ["kind"]),
  nodejs_eventloop_utilization_seconds_total: counter(
    "The time for which the event loop has run or has waited for a CPU. Its rate is " +
      "the utilization, which approaches 1 when the node is saturated, also under a CPU limit.",
  ),
  nodejs_eventloop_lag_seconds: gauge("The length of one event-loop tick at the previous scrape."),
  nodejs_eventloop_lag_p50_seconds: eventLoopDelay("median"),
  nodejs_eventloop_lag_p99_seconds: eventLoopDelay("99th percentile of the"),
  nodejs_eventloop_lag_max_seconds: eventLoopDelay("longest"),
};

export const metricSections: readonly MetricSection[] = [
  {
    title: "Cluster",
    reportedBy: "The active controller reports these.",
    isClusterWide: true,
    metrics: cluster,
  },
  {
    title: "Partitions",
    reportedBy:
      "The leader of each partition reports these. The active controller reports a partition " +
      "that has no leader, without its offsets.",
    isClusterWide: true,
    metrics: partitions,
  },
  {
    title: "Consumer groups",
    reportedBy:
      "The coordinator of each group reports these, for every partition of the topics in which " +
      "the group has committed an offset.",
    isClusterWide: true,
    metrics: groups,
  },
  {
    title: "Queues",
    reportedBy: "The coordinator of each share group reports these.",
    isClusterWide: true,
    metrics: queues,
  },
  {
    title: "Scheduled jobs",
    reportedBy: "The broker that holds a topic's scheduled records reports these.",
    isClusterWide: false,
    metrics: schedules,
  },
  {
    title: "Streams apps",
    reportedBy: "The first three brokers each report all apps, even those that are not running.",
    isClusterWide: false,
    metrics: apps,
  },
  {
    title: "Missing values",
    reportedBy: "Every broker reports these.",
    isClusterWide: true,
    metrics: freshness,
  },
  {
    title: "Replication",
    reportedBy: "Every broker reports these. Only the leader reports the series of a partition.",
    isClusterWide: false,
    metrics: replication,
  },
  {
    title: "Traffic",
    reportedBy: "Every broker reports its own traffic with clients. Replication is not included.",
    isClusterWide: false,
    metrics: traffic,
  },
  {
    title: "Requests",
    reportedBy:
      "Every broker reports these. The label `api` is the operation, such as `produce`, `fetch` " +
      "or `commitOffsets`, and has the same value for Kafka clients and the SDK.",
    isClusterWide: false,
    metrics: requests,
  },
  { title: "Logs", reportedBy: "Every broker reports these.", isClusterWide: false, metrics: logs },
  {
    title: "Object store",
    reportedBy: "Every broker with an object store reports these for the partitions that it leads.",
    isClusterWide: false,
    metrics: objectStore,
  },
  {
    title: "Controllers",
    reportedBy: "Every controller reports these.",
    isClusterWide: false,
    metrics: controller,
  },
  { title: "Node", reportedBy: "Every node reports these.", isClusterWide: false, metrics: node },
  {
    title: "Process",
    reportedBy: "Every node reports these, under the names that Node.js dashboards use.",
    isClusterWide: false,
    metrics: runtime,
  },
];

/** All metrics by name. */
export const metrics = {
  ...cluster,
  ...partitions,
  ...groups,
  ...queues,
  ...schedules,
  ...apps,
  ...freshness,
  ...replication,
  ...traffic,
  ...requests,
  ...logs,
  ...objectStore,
  ...controller,
  ...node,
  ...runtime,
};

export type MetricName = keyof typeof metrics;

/** The names of a metric's labels. */
export type LabelOf<Name extends MetricName> = (typeof metrics)[Name]["labels"][number];

function gauge<const Label extends string = never>(
  help: string,
  labels: readonly Label[] = [],
): MetricDefinition<NoInfer<Label>> {
  return { type: "gauge", labels, help };
}

function counter<const Label extends string = never>(
  help: string,
  labels: readonly Label[] = [],
): MetricDefinition<NoInfer<Label>> {
  return { type: "counter", labels, help };
}

function histogram<const Label extends string = never>(
  help: string,
  labels: readonly Label[] = [],
): MetricDefinition<NoInfer<Label>> {
  return { type: "histogram", labels, help };
}

function eventLoopDelay(statistic: string): MetricDefinition<never> {
  return gauge(
    `The ${statistic} interval of a 10 ms timer since the previous scrape. Anything above ` +
      "0.01 is time for which the event loop was blocked. The first scrape starts the timer.",
  );
}
