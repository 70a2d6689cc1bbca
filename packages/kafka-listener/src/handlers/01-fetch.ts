import { errorCode, isFailure } from "@sordini/base";
import type { FetchedPartition } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import type { Change, FetchResult, Wanted } from "../fetch/fetch-session.ts";
import { byName, Failures } from "../translate/failures.ts";
import { type Context, handler } from "./handler.ts";

type FetchRequest = RequestOf<typeof apis.fetch>;

/**
 * Fetch v4-17: a long poll over a cursor of the core, with sessions (KIP-227), topic ids (KIP-516),
 * leader hints (KIP-951), the epoch where reader and log part (KIP-595), and followers for the
 * clients of their rack (KIP-392).
 *
 * Not done: aborted transactions. The fields of followers are ignored: ours come by another door.
 */
export const fetch = handler({
  api: apis.fetch,
  versions: [4, 17],
  topicsOf: ({ topics, rackId }) =>
    topics.map(({ topic, topicId, partitions }) => ({
      name: topic,
      topicId,
      partitions: partitions.map(({ partition }) => partition),
      allowsFollower: rackId !== "",
    })),
  async handle(request, context) {
    const { fetchSessions } = context;
    const usesTopicIds = context.version >= topicIdsSince;
    const opened = fetchSessions.enter({ ...request, usesTopicIds }, changeOf(request));
    if (typeof opened === "string") {
      return { errorCode: errorCode(opened), sessionId: 0, responses: [] };
    }
    const { id: sessionId, session } = opened;
    const results = await session.next({
      minBytes: request.minBytes,
      maxWaitMs: request.maxWaitMs,
      bytesMax: request.maxBytes,
      isolation: request.isolationLevel === 1 ? "readCommitted" : "readUncommitted",
    });
    context.onceSent(() => {
      session.sent(results);
      if (sessionId === 0) fetchSessions.leave(session);
    });
    return { errorCode: 0, sessionId, ...responsesOf(results, context) };
  },
});

const topicIdsSince = 13;
/** Until then clients do not know KAFKA_STORAGE_ERROR. */
const storageErrorSince = 6;

function changeOf({ topics, forgottenTopicsData }: FetchRequest): Change {
  return {
    wanted: topics.flatMap(({ topic: name, topicId, partitions }) =>
      partitions.map((asked) => ({
        name,
        topicId: name === "" ? topicId : "",
        partition: asked.partition,
        leaderEpoch: asked.currentLeaderEpoch,
        offset: asked.fetchOffset,
        lastEpoch: asked.lastFetchedEpoch,
        bytesMax: asked.partitionMaxBytes,
      })),
    ),
    forgotten: forgottenTopicsData.flatMap(({ topic: name, topicId, partitions }) =>
      partitions.map((partition) => ({ name, topicId: name === "" ? topicId : "", partition })),
    ),
  };
}

/** Java's consumers stop at errors that they do not expect of a fetch. */
const instead = {
  LEADER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
  BROKER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
} as const;
const insteadOfStorageError = { KAFKA_STORAGE_ERROR: "NOT_LEADER_OR_FOLLOWER" } as const;

function responsesOf(results: readonly FetchResult[], context: Context) {
  const { version } = context;
  const failures = new Failures({
    ...context,
    instead: {
      ...instead,
      ...(version < topicIdsSince ? byName : {}),
      ...(version < storageErrorSince ? insteadOfStorageError : {}),
    },
  });
  const byTopic = new Map<
    string,
    { topic: Wanted; partitions: ReturnType<typeof toPartition>[] }
  >();
  for (const each of results) {
    const { wanted } = each;
    const key = wanted.name || wanted.topicId;
    const topic = byTopic.get(key) ?? { topic: wanted, partitions: [] };
    byTopic.set(key, topic);
    topic.partitions.push(toPartition(each, failures));
  }
  const responses = [...byTopic.values()].map(({ topic: { name, topicId }, partitions }) => ({
    topic: name,
    topicId,
    partitions,
  }));
  return { responses, nodeEndpoints: failures.nodeEndpoints };
}

function toPartition({ wanted: { partition }, result }: FetchResult, failures: Failures) {
  if (isFailure<FetchedPartition>(result)) {
    const nothing = { highWatermark: -1, abortedTransactions: null, records: noRecords };
    const { diverging } = result;
    if (diverging === undefined) {
      return { partitionIndex: partition, ...failures.fields(result), ...nothing };
    }
    const divergingEpoch = { epoch: diverging.epoch, endOffset: diverging.end };
    return { partitionIndex: partition, errorCode: 0, divergingEpoch, ...nothing };
  }
  const { highWatermark, lastStable: lastStableOffset, logStart: logStartOffset, runs } = result;
  const { preferredReplica: preferredReadReplica = -1 } = result;
  return {
    partitionIndex: partition,
    errorCode: 0,
    ...{ highWatermark, lastStableOffset, logStartOffset, preferredReadReplica },
    abortedTransactions: null,
    records: runs.length === 1 ? (runs[0] as Uint8Array) : Buffer.concat(runs),
  };
}

const noRecords = new Uint8Array(0);
