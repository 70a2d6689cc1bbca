import type { AcceptedDifference } from "./compare.ts";

/** The known differences in share groups (KIP-932). */
export const shareDifferences: readonly AcceptedDifference[] = [
  {
    request: "The first ShareGroupHeartbeat of a new group",
    kafka: "Assigns nothing, with epoch 2",
    sordini: "Assigns the partitions at once, with epoch 1",
    reason: "The first record arrives one heartbeat earlier.",
    patterns: [
      "ShareGroupHeartbeat v1 | {new group,groupId = unknown} | " +
        "{memberEpoch: 2 -> 1,assignment.topicPartitions: absent -> *}",
    ],
  },
  {
    request: "ShareGroupHeartbeat while a subscribed topic does not exist",
    kafka: "Returns the usual heartbeat interval",
    sordini: "Returns one second",
    reason: "The member starts sooner after the topic is created.",
    patterns: [
      "ShareGroupHeartbeat v1 | {new topics,previous epoch,subscribedTopicNames = *} | " +
        "heartbeatIntervalMs: 5000 -> 1000",
    ],
  },
  {
    request: "ShareGroupHeartbeat with the previous epoch",
    kafka: "Omits the assignment",
    sordini: "Repeats it",
    reason: "The member has missed the response that had it.",
    patterns: ["ShareGroupHeartbeat v1 | previous epoch | assignment: absent -> {}"],
  },
  {
    request: "ShareFetch of transactional records",
    kafka: "Acquires markers, and sends aborted batches even with `read_committed`",
    sordini: "Leaves both out of the batches and the acquired ranges",
    reason: "A consumer would only skip them.",
    patterns: ["ShareFetch v2 | read_{committed,uncommitted} | *.0.{records,acquiredRecords.*}: *"],
  },
  {
    request: "ShareFetch that acquires a small part of a large batch",
    kafka: "Sends the whole batch",
    sordini: "Sends a batch with only that part, which looks like a compacted one",
    reason: "Otherwise, each job would cost a whole batch on the network.",
    patterns: ["ShareFetch v2 | {one record of a large batch,delivery 5} | *.0.records: *"],
  },
  {
    request: "ShareFetch of records that approach the delivery limit",
    kafka: "Acquires fewer with each attempt, and one at a time for the last",
    sordini: "Limits only the last attempt, also to one record",
    reason: "That is enough for a record that crashes its consumer to fail alone.",
    patterns: ["ShareFetch v2 | delivery 4 | *.lastOffset: 3 -> 7"],
  },
  {
    request: "The first ShareFetch after the group's next records were deleted",
    kafka: "Returns nothing",
    sordini: "Acquires from the log start offset",
    reason: "The records arrive one request earlier.",
    patterns: ["ShareFetch v2 | start deleted | *.0.{records,acquiredRecords}: absent -> *"],
  },
  {
    request: "ShareFetch that adds an unknown partition, and gets enough records from the others",
    kafka: "Returns the partition's fetch error at once",
    sordini: "Returns it in a later response, when it is that partition's turn",
    reason: "A fetch looks only at the partitions that it needs.",
    patterns: [
      "ShareFetch v* | topics.{topicId,partitions.partitionIndex} = * | " +
        "*.errorCode: UNKNOWN_TOPIC_* -> NONE",
    ],
  },
  {
    request: "The current leader in an error of ShareFetch or ShareAcknowledge, if it is unchanged",
    kafka: "Broker 0, or after a reset of the group the same broker",
    sordini: "-1",
    reason: "There is no other broker to try.",
    patterns: [
      'Share{Fetch,Acknowledge} v* | *.currentLeader: {"leaderId":0,"leaderEpoch":0} -> absent',
    ],
  },
  {
    request: "The headers of a share group's dead letter",
    kafka: "Only `__dlq.errors.*`",
    sordini:
      "The same, with another wording of the message. A copy also has the record's own headers " +
      "and `sordini.dead-letter.*`",
    reason: "A redrive must be able to recreate the record.",
    patterns: [
      "Fetch v17 | dead letter * | headers.__dlq.errors.message: Offset * -> The *",
      "Fetch v17 | dead letter *, copy true | headers.sordini.dead-letter.*: absent -> *",
    ],
  },
  {
    request: "Setting `share.delivery.count.limit`",
    kafka: "Allows 2 to 10 by default",
    sordini: "Allows 1 to 1,000",
    reason: "Some jobs must not be retried, and a backoff makes many attempts useful.",
    patterns: [
      "IncrementalAlterConfigs v1 | share.delivery.count.limit={1,11} | *: INVALID_CONFIG -> NONE",
    ],
  },
  {
    request: "AlterShareGroupOffsets for a topic that the caller may not describe",
    kafka: "Returns the topic's id with the error",
    sordini: "Returns the zero id",
    reason: "The caller must not learn that the topic exists.",
    patterns: ["AlterShareGroupOffsets v0 | notopics | *.topicId: <id of topic> -> absent"],
  },
  {
    request: "A share group's start offset below -1, or beyond the end of the log",
    kafka: "Stores both, and reports a lag that is too high or negative",
    sordini: "`OFFSET_OUT_OF_RANGE` for the first, and a lag of 0 for the second",
    reason: "The lag is a number of records.",
    patterns: [
      "AlterShareGroupOffsets v0 | *startOffset = -2 | *: NONE -> OFFSET_OUT_OF_RANGE",
      "DescribeShareGroupOffsets v1 | *startOffset = -2 | *.{startOffset: -2 -> *,lag: 8 -> 6}",
      "DescribeShareGroupOffsets v1 | *startOffset = max | *.lag: -* -> 0",
    ],
  },
  {
    request:
      "A share group's request with an invalid value, such as an empty id or a negative size",
    kafka: "`UNKNOWN_SERVER_ERROR`, `SHARE_SESSION_NOT_FOUND`, an empty acquired range, or success",
    sordini: "A specific error, or the response to the nearest valid request",
    reason: "Kafka does not validate these values.",
    patterns: [
      "Share{Fetch,Acknowledge} v* | groupId = empty | *_SESSION_NOT_FOUND -> INVALID_REQUEST",
      "ShareFetch v* | maxBytes = -* | *.errorCode: UNKNOWN_SERVER_ERROR -> NONE",
      "ShareFetch v* | batchSize = {0,-1,-2} | *.acquiredRecords.*",
      "ShareFetch v2 | shareAcquireMode = * | errorCode: UNKNOWN_SERVER_ERROR -> INVALID_REQUEST",
      "ShareAcknowledge v* | *.firstOffset = -1 | *.errorCode: NONE -> INVALID_REQUEST",
      "DescribeShareGroupOffsets v* | *Id = empty | *: UNKNOWN_SERVER_ERROR -> INVALID_GROUP_ID",
      "{Describe,Alter}ShareGroupOffsets v* | *.partition* = * | *: UNKNOWN_SERVER_ERROR -> NONE",
    ],
  },
  {
    request: "A request for a share group's offsets that names a topic or a partition twice",
    kafka: "Merges the entries",
    sordini: "Returns a result for each",
    reason: "Clients look up results by topic and partition.",
    patterns: ["{Describe,Alter,Delete}ShareGroupOffsets v* | *topics* twice | * #2: *"],
  },
  {
    request: "Acknowledgements of the same offsets in two entries for one partition",
    kafka: "Succeeds",
    sordini: "`INVALID_REQUEST`, as for overlapping ranges in one entry",
    reason: "The entries could contradict each other.",
    patterns: ["Share{Fetch,Acknowledge} v* | topics{,.partitions} twice | * -> INVALID_REQUEST"],
  },
];
