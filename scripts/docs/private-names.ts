// The record headers and internal topics of docs/reference/private-protocol.md.

import {
  deadLetterPrefix,
  jobBatchHeader,
  jobIdHeader,
  jobTickHeader,
  scheduledRecordsTopic,
} from "@sordini/model";
import { statusTopicOf } from "@sordini/model/internal-topics";
import { schemasTopic } from "@sordini/model/schemas";

export const recordHeaders: Readonly<Record<string, string>> = {
  [`${deadLetterPrefix}*`]:
    "Where a dead letter came from (`topic`, `partition`, `offset`, `timestamp`, `group`), and " +
    "why it failed (`attempts`, `error`, `message`, `stack`). Streams can add `node`, `store`, " +
    "`replayed-topic` and `keyless`. `omitted` says that the record was not copied, " +
    "and `checksum` identifies an omitted record.",
  "__dlq.errors.*": "Kafka's headers for the dead letters of a queue (KIP-1191).",
  [jobIdHeader]: "The id of a job that was added with an id or a delay, or that was copied.",
  [jobBatchHeader]: "The scheduler's batch of a tick, which tells the tick from a copy of it.",
  [jobTickHeader]: "When a run of a repeating job was due, in milliseconds since 1970.",
  "sordini.late.*":
    "The `operator`, event `time`, join `side` and source `topic` of a late record of Streams.",
  "sordini.refused-time": "The event time that Streams has refused, in a topic for late records.",
  "sordini.owner": "The principal whose limits an entry in an internal topic counts against.",
  "sordini.registry": "Tells Sordini's records in `_schemas` from those of another registry.",
};

export const internalTopics: Readonly<Record<string, string>> = {
  __consumer_offsets: "Groups, their committed offsets, and the state of each queue's jobs.",
  __transaction_state: "The state of each transactional id.",
  [scheduledRecordsTopic]: "Delayed and repeating jobs, and the ids that deduplicate jobs.",
  [schemasTopic]: "The schemas and settings of the schema registry, in Confluent's format.",
  __cluster_metadata: "The name of the metadata log in DescribeQuorum. Clients cannot read it.",
  "APP-metadata": "The list of the app's stores, and the secret for queries between instances.",
  [statusTopicOf("APP")]:
    "The app's description of itself, for tools and for other apps. Partition 1 has copies of " +
    "its commit metadata, with the key `TOPIC:PARTITION`.",
  "APP-NAME-changelog": "The contents of the store `NAME`.",
  "APP-NAME-repartition": "The records that pass through a `keyBy` or a repartitioned source.",
};
