import { errorCode, isFailure } from "@sordini/base";
import type { FetchedPartition, Isolation, PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import type { Change, FetchResult } from "../fetch/fetch-session.ts";
import { isolationOf } from "../translate/isolation.ts";
import { byName, PartitionErrors, type Substitutes } from "../translate/partition-errors.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { type Context, handler } from "./handler.ts";

type FetchRequest = RequestOf<typeof apis.fetch>;

/**
 * Fetch v4-17 is a long poll on a cursor of the broker. It supports sessions (KIP-227), topic ids
 * (KIP-516), leader hints (KIP-951), diverging epochs (KIP-595) and fetching from followers
 * (KIP-392). A `read_committed` fetch ends at the last stable offset, and lists the aborted
 * transactions that the client has to skip (KIP-98).
 *
 * The fields for followers are ignored, because brokers replicate over gRPC.
 */
export const fetch = handler({
  api: apis.fetch,
  versions: [4, 17],
  operations: ["fetch"],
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
    const isolation = isolationOf(request.isolationLevel);
    const round = {
      minBytes: request.minBytes,
      maxWaitMs: request.maxWaitMs,
      bytesMax: request.maxBytes,
      isolation,
      includesEmpty: true,
    } as const;
    const { results, sent } = await session.read((cursor) => {
      if (request.isInterruptible) {
        if (session.unknownPartitions.length > 0) cursor.endWait();
        else context.pipelining.onceNextArrives(() => cursor.endWait());
      }
      return context.broker.fetch({ cursor, round }, context);
    });
    context.onceSent(() => {
      sent();
      if (sessionId === 0) fetchSessions.release(session);
    });
    return { errorCode: 0, sessionId, ...responsesOf(results, context, isolation) };
  },
});

const topicIdsSince = 13;
/** The first version whose clients know KAFKA_STORAGE_ERROR. */
const storageErrorSince = 6;

function changeOf({ topics, forgottenTopicsData }: FetchRequest): Change {
  return {
    wanted: topics.flatMap(({ topic: name, topicId, partitions }) =>
      partitions.map((each) => ({
        name,
        topicId: name === "" ? topicId : "",
        partition: each.partition,
        leaderEpoch: each.currentLeaderEpoch,
        offset: each.fetchOffset,
        lastEpoch: each.lastFetchedEpoch,
        bytesMax: each.partitionMaxBytes,
      })),
    ),
    forgotten: forgottenTopicsData.flatMap(({ topic: name, topicId, partitions }) =>
      partitions.map((partition) => ({ name, topicId: name === "" ? topicId : "", partition })),
    ),
  };
}

/** The Java consumer treats any error that it does not expect from a fetch as fatal. */
function substitutesFor(version: number): Substitutes {
  return {
    LEADER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
    BROKER_NOT_AVAILABLE: "NOT_LEADER_OR_FOLLOWER",
    ...(version < topicIdsSince ? byName : {}),
    ...(version < storageErrorSince ? { KAFKA_STORAGE_ERROR: "NOT_LEADER_OR_FOLLOWER" } : {}),
  };
}

function responsesOf(results: readonly FetchResult[], context: Context, isolation: Isolation) {
  const errors = new PartitionErrors(substitutesFor(context.version));
  const responses: { topic: string; topicId: string; partitions: PartitionResponse[] }[] = [];
  for (const each of results) {
    // The response keeps the read order, so it can list a topic more than once, as Kafka's does.
    const { name, topicId } = each.wanted;
    let last = responses.at(-1);
    if (last?.topic !== name || last.topicId !== topicId) {
      last = { topic: name, topicId, partitions: [] };
      responses.push(last);
    }
    last.partitions.push(toPartition(each, errors, isolation));
  }
  return { responses, nodeEndpoints: errors.nodeEndpoints(context) };
}

type PartitionResponse = ReturnType<typeof toPartition>;

function toPartition(each: FetchResult, errors: PartitionErrors, isolation: Isolation) {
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
    if (diverging === undefined)
      return { ...empty, ...errors.fields(result), errorMessage: result.message };
    const divergingEpoch = { epoch: diverging.epoch, endOffset: diverging.end };
    return { ...empty, errorCode: 0, divergingEpoch };
  }
  const { recordSets, preferredReplica, aborted = [] } = result;
  const listsAborted = isolation === "readCommitted" && preferredReplica === undefined;
  return {
    partitionIndex,
    errorCode: 0,
    ...offsetFields(result),
    preferredReadReplica: preferredReplica ?? -1,
    abortedTransactions: listsAborted ? aborted : null,
    records: recordSets.length === 1 ? (recordSets[0] as Uint8Array) : Buffer.concat(recordSets),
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
