import { errorCode, isFailure } from "@sordini/base";
import type { FetchedPartition, PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import type { Change, FetchResult } from "../fetch/fetch-session.ts";
import { byName, Failures } from "../translate/failures.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { type Context, handler } from "./handler.ts";

type FetchRequest = RequestOf<typeof apis.fetch>;

/**
 * Fetch v4-17: a long poll over a cursor of the core, with sessions (KIP-227), topic ids (KIP-516),
 * leader hints (KIP-951), the epoch where reader and log part (KIP-595), and followers for the
 * clients of their rack (KIP-392).
 *
 * Aborted transactions are not implemented. Follower fields are ignored: brokers replicate by gRPC.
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
    checkTopicNameLengths(
      request.forgottenTopicsData.map(({ topic, partitions }) => ({ name: topic, partitions })),
    );
    const usesTopicIds = context.version >= topicIdsSince;
    const opened = fetchSessions.open({ ...request, usesTopicIds }, changeOf(request));
    if (typeof opened === "string") {
      return { errorCode: errorCode(opened), sessionId: 0, responses: [] };
    }
    const { id: sessionId, session } = opened;
    const isReadCommitted = request.isolationLevel === 1;
    const { results, sent } = await session.read({
      minBytes: request.minBytes,
      maxWaitMs: request.maxWaitMs,
      bytesMax: request.maxBytes,
      isolation: isReadCommitted ? "readCommitted" : "readUncommitted",
    });
    context.onceSent(() => {
      sent();
      if (sessionId === 0) fetchSessions.release(session);
    });
    return { errorCode: 0, sessionId, ...responsesOf(results, context, isReadCommitted) };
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

function responsesOf(results: readonly FetchResult[], context: Context, isReadCommitted: boolean) {
  const { version } = context;
  const failures = new Failures({
    ...context,
    instead: {
      ...instead,
      ...(version < topicIdsSince ? byName : {}),
      ...(version < storageErrorSince ? insteadOfStorageError : {}),
    },
  });
  const responses: { topic: string; topicId: string; partitions: PartitionResponse[] }[] = [];
  for (const each of results) {
    // The response keeps the read order, so it can list a topic more than once, as Kafka's does.
    const { name, topicId } = each.wanted;
    let last = responses.at(-1);
    if (last?.topic !== name || last.topicId !== topicId) {
      last = { topic: name, topicId, partitions: [] };
      responses.push(last);
    }
    last.partitions.push(toPartition(each, failures, isReadCommitted));
  }
  return { responses, nodeEndpoints: failures.nodeEndpoints };
}

type PartitionResponse = ReturnType<typeof toPartition>;

function toPartition(each: FetchResult, failures: Failures, isReadCommitted: boolean) {
  const { wanted, result, isUnknown } = each;
  const partitionIndex = wanted.partition;
  if (isFailure<FetchedPartition>(result)) {
    const { diverging, bounds } = result;
    const empty = {
      partitionIndex,
      ...offsetFields(bounds),
      abortedTransactions: isUnknown ? [] : null,
      records: noRecords,
    };
    if (diverging === undefined) return { ...empty, ...failures.fields(result) };
    const divergingEpoch = { epoch: diverging.epoch, endOffset: diverging.end };
    return { ...empty, errorCode: 0, divergingEpoch };
  }
  const { runs, preferredReplica } = result;
  return {
    partitionIndex,
    errorCode: 0,
    ...offsetFields(result),
    preferredReadReplica: preferredReplica ?? -1,
    abortedTransactions: isReadCommitted && preferredReplica === undefined ? [] : null,
    records: runs.length === 1 ? (runs[0] as Uint8Array) : Buffer.concat(runs),
  };
}

function offsetFields(bounds: PartitionFailure["bounds"]) {
  return {
    highWatermark: bounds?.highWatermark ?? -1,
    lastStableOffset: bounds?.lastStable ?? -1,
    logStartOffset: bounds?.logStart ?? -1,
  };
}

const noRecords = new Uint8Array(0);
