import type { AcceptedDifference } from "./compare.ts";
import { securityDifferences } from "./security-differences.ts";
import { shareDifferences } from "./share-differences.ts";

/**
 * Every known difference between Kafka's responses and Sordini's, most noticeable first.
 * `npm run gen` writes docs/migrate/protocol-differences.md from this table.
 *
 * Add an entry only if Kafka's behavior loses data, is a bug that no client relies on, or belongs
 * to a missing feature. Keep its patterns narrow: name the request, the field and both values.
 */
export const acceptedDifferences: readonly AcceptedDifference[] = [
  {
    request: "ApiVersions",
    kafka: "Lists all of Kafka's APIs and features",
    sordini:
      "Omits streams groups, the share coordinator's APIs, UnregisterController, Fetch v18, and " +
      "AddPartitionsToTxn v4 and v5",
    reason: "Two features are missing. Only Kafka's brokers send the other APIs and versions.",
    patterns: [
      "ApiVersions v* | valid | apiKeys.24.maxVersion: 5 -> 3",
      "ApiVersions v* | valid | apiKeys.{83,84,85,86,87,88,89}: * -> absent",
      "ApiVersions v* | valid | apiKeys.{93,94}: * -> absent",
      "ApiVersions v* | valid | apiKeys.1.maxVersion: 18 -> 17",
      "ApiVersions v* | valid | *Features.streams.version: * -> absent",
    ],
  },
  {
    request: "Features in ApiVersions",
    kafka: "`metadata.version` 33, an optional `group.version`, and `kraft.version`",
    sordini:
      "`metadata.version` 25 (Kafka 4.0) and `group.version` 1, both fixed, and " +
      "`sordini.metadata.version`",
    reason: "Tools read Kafka's features. Upgrades use Sordini's own.",
    patterns: [
      "ApiVersions v* | valid | supportedFeatures.metadata.version.minVersion: 7 -> 25",
      "ApiVersions v* | valid | *Features.metadata.version.*: 33 -> 25",
      "ApiVersions v* | valid | supportedFeatures.eligible.leader.replicas.version*: absent -> *",
      "ApiVersions v* | valid | supportedFeatures.group.version*: absent -> *",
      "ApiVersions v* | valid | *Features.kraft.version: * -> absent",
      "ApiVersions v* | valid | *Features.sordini.metadata.version: absent -> *",
    ],
  },
  {
    request: "A delayed copy of an EndTxn before v5, on a connection that its client has abandoned",
    kafka: "Ends the producer's next transaction halfway",
    sordini: "`CONCURRENT_TRANSACTIONS`, and ends the transaction only if the request is repeated",
    reason: "Kafka exposes aborted records or loses committed ones (KAFKA-17754).",
    patterns: [
      "EndTxn v4 | delayed {commit,abort} | errorCode: NONE -> CONCURRENT_TRANSACTIONS",
      "Fetch v17 | delayed *, firstHalf | *.{records,abortedTransactions.-}: *",
    ],
  },
  {
    request: "EndTxn v5 that commits a transaction which has timed out or been aborted",
    kafka: "`INVALID_TXN_STATE`",
    sordini: "`PRODUCER_FENCED`",
    reason: "Kafka Streams cannot recover from Kafka's error (KAFKA-20785).",
    patterns: [
      "EndTxn v5 | {timed out,commit in CompleteAbort* previous epoch," +
        "commit in timed out* previous epoch} | errorCode: INVALID_TXN_STATE -> PRODUCER_FENCED",
    ],
  },
  {
    request: "InitProducerId while the id has an open transaction",
    kafka: "Starts the abort and returns `CONCURRENT_TRANSACTIONS`",
    sordini: "Waits for the abort and returns the new epoch",
    reason: "A restarted producer continues one retry earlier.",
    patterns: [
      "InitProducerId v5 | {new instance,current epoch} in Ongoing | " +
        "errorCode: CONCURRENT_TRANSACTIONS -> NONE",
      "InitProducerId v5 | new instance in Ongoing, retry | producerEpoch: 3 -> 4",
    ],
  },
  {
    request: "InitProducerId from a fenced producer while its successor has an open transaction",
    kafka: "Aborts that transaction",
    sordini: "`PRODUCER_FENCED`, and the transaction continues",
    reason: "A fenced producer must not affect its successor.",
    patterns: [
      "InitProducerId v5 | previous epoch in Ongoing | " +
        "errorCode: CONCURRENT_TRANSACTIONS -> PRODUCER_FENCED",
    ],
  },
  {
    request:
      "Fetch with `read_committed` from an offset after an aborted transaction's last record",
    kafka: "Lists that transaction if the response has its marker",
    sordini: "Omits it",
    reason: "The response has no record that the consumer must drop.",
    patterns: [
      "Fetch v17 | {offset 2,offset 5,start deleted,deleted and aborted} | " +
        "*.abortedTransactions.-: * -> absent",
    ],
  },
  {
    request: "ListOffsets with `read_committed` for the largest timestamp",
    kafka: "Finds nothing if that record is beyond the last stable offset",
    sordini: "Finds the largest timestamp below that offset",
    reason: "The result depends only on records that the consumer can read.",
    patterns: [
      "ListOffsets v11 | {both open,second committed}, committed, max timestamp | *: absent -> *",
    ],
  },
  {
    request: "OffsetFetch with `requireStable`",
    kafka:
      "Omits a partition that has only a pending offset from the list of all offsets, and " +
      "reports an offset as unstable even after a later plain commit",
    sordini: "`UNSTABLE_OFFSET_COMMIT` exactly if a transaction can still change the offset",
    reason: "The later plain commit wins, however the transaction ends.",
    patterns: [
      "OffsetFetch v10 | only pending, all, requireStable true | *: absent -> *UNSTABLE_OFFSET*",
      "OffsetFetch v10 | later plain commit, *, requireStable true | " +
        "*.errorCode: UNSTABLE_OFFSET_COMMIT -> NONE",
    ],
  },
  {
    request: "WriteTxnMarkers",
    kafka: "Writes any marker, and checks its epoch according to `transactionVersion`",
    sordini: "Refuses commit markers and negative producer ids, and ignores `transactionVersion`",
    reason: "Only `kafka-transactions.sh abort` sends it. Brokers exchange markers over gRPC.",
    patterns: [
      "WriteTxnMarkers v* | {commit*,*transactionResult = true} | *: NONE -> INVALID_REQUEST",
      "WriteTxnMarkers v2 | {protocol 2* same epoch*,*transactionVersion = *} | *: * -> NONE",
      "WriteTxnMarkers v* | markers.producerId = -2 | *: NONE -> INVALID_REQUEST",
      "Fetch v17 | after {commit,protocol 2* same epoch} | *",
    ],
  },
  {
    request: "DescribeTransactions after an abort of a transaction that wrote nothing",
    kafka: "Returns the time of the abort as the start time",
    sordini: "Returns -1",
    reason: "No transaction has begun.",
    patterns: [
      "DescribeTransactions v0 | after abort in Empty, current epoch | *StartTimeMs: <now> -> -1",
    ],
  },
  {
    request: "Metadata that creates a topic automatically",
    kafka: "`UNKNOWN_TOPIC_OR_PARTITION` until the client retries",
    sordini: "Waits briefly and returns the new topic",
    reason: "The first record is sent one retry earlier.",
    patterns: ["Metadata v* | create | *.errorCode: UNKNOWN_TOPIC_OR_PARTITION -> NONE"],
  },
  {
    request: "Produce that names a partition twice",
    kafka: "Stores one of the batches and reports success",
    sordini: "Stores and reports both",
    reason: "Kafka loses a batch.",
    patterns: [
      "Produce v* | topicData{,.partitionData} twice | *.baseOffset: absent -> 1",
      "Produce v* | topicData{,.partitionData} twice | * #2: absent -> *",
      "ListOffsets v11 | after Produce v* topicData* twice | *.offset: 1 -> 2",
    ],
  },
  {
    request: "Metadata with both topic ids and topic names",
    kafka: "Ignores the names",
    sordini: "Returns both",
    reason: "Kafka drops a part of the request silently.",
    patterns: ["Metadata v13 | one id and one name | topics.other: absent -> *"],
  },
  {
    request: "ConsumerGroupHeartbeat of a member whose group no longer exists",
    kafka: "`GROUP_ID_NOT_FOUND`",
    sordini: "`UNKNOWN_MEMBER_ID`",
    reason: "The consumer joins again instead of failing.",
    patterns: [
      "ConsumerGroupHeartbeat v* | {memberEpoch = -1,memberEpoch = max,groupId = unknown} | " +
        "errorCode: GROUP_ID_NOT_FOUND -> UNKNOWN_MEMBER_ID",
    ],
  },
  {
    request: "OffsetFetch from a member of a KIP-848 group that sends no epoch",
    kafka: "`STALE_MEMBER_EPOCH`",
    sordini: "Returns the offsets",
    reason: "Classic consumers of @platformatic/kafka send this after their group was upgraded.",
    patterns: ["OffsetFetch v10 | member without an epoch | *: STALE_MEMBER_EPOCH -> NONE"],
  },
  {
    request: "Epochs of a KIP-848 group",
    kafka: "The first is 2",
    sordini: "The first is 1",
    reason: "Clients only compare epochs and send them back.",
    patterns: ["ConsumerGroup* | *Epoch: {2 -> 1,3 -> 2,4 -> 3,5 -> 4}"],
  },
  {
    request: "ConsumerGroupDescribe after a member has left",
    kafka: "`Assigning`, with the old target assignment, until the next heartbeat",
    sordini: "`Reconciling`, with the new target assignment",
    reason: "The coordinator computes the assignment immediately.",
    patterns: [
      "ConsumerGroupDescribe v1 | after b leaves | *.groupState: Assigning -> Reconciling",
      "ConsumerGroupDescribe v1 | after b leaves | *.targetAssignment.*: [0] -> [0,1]",
    ],
  },
  {
    request: "DescribeGroups during a rebalance",
    kafka: "Shows the assignments of the previous generation",
    sordini: "Shows no assignments",
    reason: "The members may already have given up those partitions.",
    patterns: ["DescribeGroups v* | {preparing,completing} | *.memberAssignment: * -> absent"],
  },
  {
    request: "Produce with a batch larger than `segment.bytes`",
    kafka: "`RECORD_LIST_TOO_LARGE`",
    sordini: "Stores it if `max.message.bytes` allows it",
    reason: "A segment may exceed its size by one batch.",
    patterns: [
      "Produce v13 | segment.bytes * | *.errorCode: RECORD_LIST_TOO_LARGE -> NONE",
      "Fetch v17 | after segment.bytes * | *.{highWatermark,lastStableOffset,records}: *",
    ],
  },
  {
    request: "Produce with bytes after the batch, or with the broker's LogAppendTime flag set",
    kafka: "Drops up to 11 bytes; clears the flag",
    sordini: "`INVALID_RECORD`; `INVALID_TIMESTAMP`",
    reason: "Only a faulty producer sends these, and it should find out.",
    patterns: [
      "Produce v13 | trailing bytes | *.errorCode: NONE -> INVALID_RECORD",
      "Produce v13 | log append time bit | *.errorCode: NONE -> INVALID_TIMESTAMP",
      "Fetch v17 | after {trailing bytes,log append time bit} | " +
        "*.{highWatermark,lastStableOffset,records}: *",
    ],
  },
  {
    request: "Produce with a batch that is refused",
    kafka: "Also returns the log start offset",
    sordini: "Returns -1",
    reason: "Producers use it only with `UNKNOWN_PRODUCER_ID`, which neither broker returns here.",
    patterns: [
      "Produce v13 | {timestamp two days ahead,base offset 5,record count *,control bit," +
        "last offset delta too high,cleanup.policy compact,message.timestamp.*.max.ms 1000,gap," +
        "retry of the sixth last batch,new epoch that *,old epoch,negative sequence} | " +
        "*.logStartOffset: 0 -> absent",
      "Produce v* | {gap,plain batch,next transaction continues the sequence} | " +
        "*.logStartOffset: 0 -> absent",
    ],
  },
  {
    request: "Produce that retries a stored batch in a `CreateTime` topic",
    kafka: "Returns the batch's timestamp as the log append time",
    sordini: "Returns -1, as for the first attempt",
    reason: "A retry should get the same response as the original.",
    patterns: [
      "Produce v* | {retry*,* restarts the sequence} | *.logAppendTimeMs: <t+0> -> absent",
    ],
  },
  {
    request: "ListOffsets for the largest timestamp after DeleteRecords",
    kafka: "May return a deleted offset",
    sordini: "Considers only the remaining records",
    reason: "A consumer cannot read the deleted offset.",
    patterns: ["ListOffsets v11 | delete before 6, max timestamp | *: * -> absent"],
  },
  {
    request: "CreatePartitions for `__consumer_offsets`",
    kafka: "Adds the partitions",
    sordini: "`INVALID_TOPIC_EXCEPTION`",
    reason: "Groups would map to other partitions and lose their offsets.",
    patterns: ["CreatePartitions v3 | offsets topic | *: NONE -> INVALID_TOPIC_EXCEPTION"],
  },
  {
    request: "CreateTopics with `validateOnly`",
    kafka: "Returns a random topic id",
    sordini: "Returns the zero id",
    reason: "No topic will ever have that id.",
    patterns: [
      "CreateTopics v7 | {validateOnly = true,valid,topics.assignments = []} | " +
        "topics.topic.topicId: <id> -> absent",
    ],
  },
  {
    request: "The list of a topic's configs",
    kafka: "Kafka 4's configs",
    sordini: "Also `sordini.durability` and `message.downconversion.enable`",
    reason: "The first is Sordini's own. Tools written for Kafka 3 still set the second.",
    patterns: ["* | *.configs.{sordini.durability,message.downconversion.enable}: absent -> *"],
  },
  {
    request: "The source of the default `min.insync.replicas`",
    kafka: "A dynamic cluster default",
    sordini: "The built-in default",
    reason: "Kafka stores this default for eligible leader replicas. Brokers register theirs.",
    patterns: [
      "* | *.configs.min.insync.replicas.configSource: 3 -> 5",
      "DescribeConfigs v4 | defaults | *.configs.min.insync.replicas.synonyms: *",
    ],
  },
  {
    request: "The default `max.compaction.lag.ms`",
    kafka: "Unlimited",
    sordini: "Seven days",
    reason: "In Kafka, a deleted value can stay in a quiet compacted topic for ever.",
    patterns: [
      "* | *.configs.max.compaction.lag.ms.value: 9223372036854775807 -> 604800000",
      "DescribeConfigs v4 | defaults | *.configs.max.compaction.lag.ms.synonyms*: *",
    ],
  },
  {
    request: "A broker's default `offsets.retention.minutes`",
    kafka: "Seven days, and read-only",
    sordini: "How long an offset lasts in a new topic, and dynamic",
    reason: "A tool that writes seven days back would make offsets expire before their records.",
    patterns: [
      "DescribeConfigs v4 | the offsets' retention | *.value: 10080 -> *",
      "DescribeConfigs v4 | the offsets' retention | *.readOnly: true -> absent",
    ],
  },
  {
    request: "AlterConfigs that omits a key whose reset would delete more or promise less",
    kafka: "Resets the key",
    sordini: "`INVALID_CONFIG`, which names the key",
    reason: "Scripts use the request to change one key, and would make a compacted topic expire.",
    patterns: ["AlterConfigs v2 | omits the policy | *: NONE -> INVALID_CONFIG"],
  },
  {
    request: "DescribeConfigs with synonyms",
    kafka: "Omits the default of some configs",
    sordini: "Always ends with the default",
    reason: "The list shows what applies once an override is removed.",
    patterns: [
      "DescribeConfigs v4 | defaults | *.{flush.ms," +
        "throttled.replicas,remote.log.*,remote.storage.enable,errors.deadletterqueue.*}" +
        ".synonyms: absent -> *",
    ],
  },
  {
    request: "Setting an unknown broker config, or deleting an unknown topic config",
    kafka: "Succeeds",
    sordini: "`INVALID_CONFIG`, with similar names",
    reason: "There are no plugins that could read it, so the name is a typo.",
    patterns: [
      "IncrementalAlterConfigs v1 | no.such.config of {this broker,the cluster} | " +
        "*: NONE -> INVALID_CONFIG",
      "IncrementalAlterConfigs v1 | delete no.such.config null | *: NONE -> INVALID_CONFIG",
    ],
  },
  {
    request: "ListConfigResources",
    kafka: "Lists broker loggers",
    sordini: "Does not",
    reason: "There are no Log4j loggers to configure.",
    patterns: ["ListConfigResources v1 | resourceTypes = [] | configResources.8 1: {} -> absent"],
  },
  {
    request:
      "Metadata v10 and v11 with a topic id; OffsetCommit before v9 from a KIP-848 member; " +
      "a trailing comma in `cleanup.policy`; disabling an unknown feature",
    kafka: "Refuses the request",
    sordini: "Serves it",
    reason: "The meaning is clear, and no client that works with Kafka sends it.",
    patterns: [
      "Metadata v{10,11} | * name, {known,unknown} id | *",
      "OffsetCommit v* | {member,consumer group} | *.errorCode: UNSUPPORTED_VERSION -> NONE",
      'CreateTopics v4 | policy "compact," | *.errorCode: INVALID_CONFIG -> NONE',
      "UpdateFeatures v* | *.maxVersionLevel = 0 | errorCode: INVALID_UPDATE_VERSION -> NONE",
    ],
  },
  {
    request: "AlterPartitionReassignments that names a partition twice",
    kafka: "Accepts both entries",
    sordini: "Accepts the first, and returns `INVALID_REQUEST` for the second",
    reason: "The entries could contradict each other.",
    patterns: ["AlterPartitionReassignments v* | * twice | *.errorCode: NONE -> INVALID_REQUEST"],
  },
  {
    request: "A topic that is named twice, or without partitions",
    kafka: "Merges, repeats or omits its entry in the response, depending on the API",
    sordini: "Groups the same results differently",
    reason: "Clients look up results by topic and partition.",
    patterns: [
      "{ListOffsets,DeleteRecords} v* | topics{,.partitions} twice | * #2: absent -> *",
      "{OffsetCommit,TxnOffsetCommit,OffsetFetch,OffsetDelete} v* | *topics twice | * #2: *",
      "WriteTxnMarkers v* | markers{ twice,.topics = [],.topics.* = []} | markers*: absent -> *",
      "ElectLeaders v* | topicPartitions twice | * #2: *",
      "DeleteTopics v6 | one topic by name and by id | responses.{null,topic.topicId}: *",
      "{Produce,ListOffsets,DeleteRecords} v* | topic*.partition* = [] | *: absent -> {*:{}}",
      "OffsetFetch v* | *topics.partitionIndexes = [] | *topics: {*:{}} -> absent",
      "ElectLeaders v* | topicPartitions{ = null,.partitions = []} | *: {*:{}} -> absent",
    ],
  },
  {
    request: "Invalid values on which Kafka throws an exception, such as a negative `maxBytes`",
    kafka: "`UNKNOWN_SERVER_ERROR`, an empty response, or an overflowed cursor",
    sordini: "A specific error, or the response to the nearest valid request",
    reason: "These are bugs in Kafka.",
    patterns: [
      "Fetch v* | {maxBytes = -*,*.partitionMaxBytes = -*,isolationLevel = *,sessionId = max} | " +
        "*errorCode: UNKNOWN_SERVER_ERROR -> NONE",
      "ListOffsets v* | isolationLevel = * | *.errorCode: UNKNOWN_SERVER_ERROR -> NONE",
      "WriteTxnMarkers v* | markers.producer* = -* | *: UNKNOWN_SERVER_ERROR -> INVALID_REQUEST",
      "JoinGroup v* | protocols twice | errorCode: UNKNOWN_SERVER_ERROR -> NONE",
      "Produce v13 | unknown codec | *: UNKNOWN_SERVER_ERROR -> UNSUPPORTED_COMPRESSION_TYPE",
      "Produce v13 | gzip bit without gzip | *: UNKNOWN_SERVER_ERROR -> INVALID_RECORD",
      "IncrementalAlterConfigs v* | *Operation = * | *: UNKNOWN_SERVER_ERROR -> INVALID_REQUEST",
      "Metadata v* | {null name* zero id,topics.name = null} | *: absent -> *",
      "Metadata v13 | {null name* zero id,topics.name = null} | *: UNKNOWN_SERVER_ERROR -> NONE",
      "DescribeTopicPartitions v0 | cursor.partitionIndex = max | nextCursor: * -> absent",
    ],
  },
  {
    request: "An epoch or timeout of -2, where -1 means none",
    kafka: "Accepts it",
    sordini: "Returns an error",
    reason: "The value has no meaning in the protocol.",
    patterns: [
      "Fetch v* | *.currentLeaderEpoch = -2 | *.errorCode: NONE -> FENCED_LEADER_EPOCH",
      "Fetch v17 | *.currentLeaderEpoch = -2 | nodeEndpoints: absent -> *",
      "ConsumerGroupHeartbeat v* | rebalanceTimeoutMs = -2 | errorCode: NONE -> INVALID_REQUEST",
    ],
  },
  {
    request:
      "The topic `__cluster_metadata`, an unknown record format, a negative producer epoch, " +
      "a transactional batch without a transactional id, 2^31 - 1 partitions, configs of an " +
      "unknown broker, changing a read-only config",
    kafka: "Refuses the request",
    sordini: "Refuses it with another error code",
    reason: "Sordini's code names the cause, and it is never one that clients retry.",
    patterns: [
      "{CreateTopics,Metadata,DescribeTopicPartitions,DescribeConfigs} v* | metadata topic | " +
        "*.errorCode: * -> INVALID_TOPIC_EXCEPTION",
      "Produce v* | {transactional bit,no id} | " +
        "*.errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED -> INVALID_RECORD",
      "Produce v13 | magic 3 | *.errorCode: CORRUPT_MESSAGE -> INVALID_RECORD",
      "Produce v13 | negative epoch | *.errorCode: INVALID_PRODUCER_EPOCH -> INVALID_RECORD",
      "*Configs v* | *another broker | *.errorCode: INVALID_REQUEST -> BROKER_ID_NOT_REGISTERED",
      "IncrementalAlterConfigs v1 | node.id of * | *.errorCode: INVALID_REQUEST -> INVALID_CONFIG",
    ],
  },
  ...shareDifferences,
  ...securityDifferences,
];
