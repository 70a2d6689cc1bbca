import type { AcceptedDifference } from "./compare.ts";

/** The known differences in logins, authorization, ACLs, quotas and users. */
export const securityDifferences: readonly AcceptedDifference[] = [
  {
    request: "An invalid admin request from a caller without the permission for it",
    kafka:
      "Validates some values first, and returns `INVALID_REQUEST` or `INVALID_TOPIC_EXCEPTION`",
    sordini: "Returns the authorization error",
    reason: "A caller without permissions must learn nothing from the validation.",
    patterns: [
      "{CreateTopics,DeleteTopics,CreatePartitions} v* | noacls*, topics twice | " +
        "*.errorCode: INVALID_REQUEST -> TOPIC_AUTHORIZATION_FAILED",
      "{Describe,Alter,IncrementalAlter}Configs v* | noacls*, resources* | " +
        "*.errorCode: INVALID_REQUEST -> *_AUTHORIZATION_FAILED",
      "DescribeProducers v0 | noacls, topics.name = * | " +
        "*.errorCode: INVALID_TOPIC_EXCEPTION -> TOPIC_AUTHORIZATION_FAILED",
    ],
  },
  {
    request: "A denied request that repeats an entry, or names a topic without partitions",
    kafka: "Merges, repeats or omits the entry in the response, depending on the API",
    sordini: "Groups the same errors differently",
    reason: "Clients look up results by topic and partition.",
    patterns: [
      "{Produce,DeleteRecords,WriteTxnMarkers,ElectLeaders} v* | noacls*, * twice | " +
        "* #2: absent -> *_AUTHORIZATION_FAILED*",
      "ElectLeaders v2 | noacls, topicPartitions twice | * #2: *_AUTHORIZATION_FAILED* -> absent",
      "AlterReplicaLogDirs v2 | noacls, * twice | * #2: *_AUTHORIZATION_FAILED* -> absent",
      'AlterReplicaLogDirs v2 | noacls, * = [] | results: {"*":{}} -> absent',
      '{Produce,DeleteRecords,WriteTxnMarkers} v* | noacls*, * = [] | *: absent -> {"*":{}}',
      '{OffsetCommit,TxnOffsetCommit,ElectLeaders} v* | noacls, * = [] | *: {"*":{}} -> absent',
    ],
  },
  {
    request: "DescribeUserScramCredentials that is denied",
    kafka: "Returns a result with an empty name for each user",
    sordini: "Repeats the requested names",
    reason: "Kafka loses the names by which a client finds its results.",
    patterns: [
      "DescribeUserScramCredentials v0 | * | results.-*: *CLUSTER_AUTHORIZATION_FAILED* -> absent",
      "DescribeUserScramCredentials v0 | * | results.*: absent -> *CLUSTER_AUTHORIZATION_FAILED*",
    ],
  },
  {
    request: "An ACL or an ACL filter with an invalid type, operation or permission",
    kafka: "Closes the connection, returns `UNKNOWN_SERVER_ERROR`, or lists no ACLs",
    sordini: "`INVALID_REQUEST`",
    reason: "Kafka hides the mistake, and an empty list suggests that no such ACL exists.",
    patterns: [
      "{Create,Describe,Delete}Acls v* | * = 0 | response: connection closed -> *INVALID_REQUEST*",
      "CreateAcls v* | * = 1 | *.errorCode: UNKNOWN_SERVER_ERROR -> INVALID_REQUEST",
      "DescribeAcls v* | * = {-1,max} | errorCode: NONE -> INVALID_REQUEST",
    ],
  },
  {
    request: "AlterClientQuotas that names an entity twice",
    kafka: "Applies the first entry, and reports only an error",
    sordini: "Applies the first entry, and reports an error for the second",
    reason: "Kafka reports a change that it has made as failed.",
    patterns: [
      "AlterClientQuotas v* | entries twice | entries.-.errorCode: INVALID_REQUEST -> NONE",
      "AlterClientQuotas v* | entries twice | entries.- #2: absent -> *INVALID_REQUEST*",
    ],
  },
  {
    request: "AlterClientQuotas with an entity that has two parts of the same type",
    kafka: "Uses one of them",
    sordini: "`INVALID_REQUEST`",
    reason: "Kafka drops a part of the request silently.",
    patterns: [
      "AlterClientQuotas v* | entries.entity twice | *.errorCode: NONE -> INVALID_REQUEST",
      "DescribeClientQuotas v1 | after * entries.entity twice | entries.-: * -> absent",
    ],
  },
  {
    request: "A SCRAM credential with an empty salt or an empty salted password",
    kafka: "Stores the first, and returns `UNKNOWN_SERVER_ERROR` for the second",
    sordini: "`UNACCEPTABLE_CREDENTIAL`",
    reason: "A password without a salt is easier to recover from the metadata log.",
    patterns: [
      "AlterUserScramCredentials v0 | upsertions.{salt,saltedPassword} = empty | " +
        "*.errorCode: * -> UNACCEPTABLE_CREDENTIAL",
      "DescribeUserScramCredentials v0 | after * upsertions.salt = empty | " +
        "*.errorCode: NONE -> RESOURCE_NOT_FOUND",
    ],
  },
  {
    request: "SaslAuthenticate without a handshake, or a second handshake during a login",
    kafka: "Closes the connection without a response, or omits the mechanisms from its error",
    sordini: "Returns `ILLEGAL_SASL_STATE`, with the mechanisms, and then closes the connection",
    reason: "The client learns what it did wrong.",
    patterns: [
      "SaslAuthenticate v2 | no handshake | response: connection closed -> *ILLEGAL_SASL_STATE*",
      'SaslHandshake v1 | second handshake | mechanisms: absent -> ["PLAIN"]',
    ],
  },
];
