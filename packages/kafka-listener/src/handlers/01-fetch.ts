import { errorCode, isFailure } from "@sordini/base";
import type { FetchedPartition, Isolation, PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import type {
  Change,
  FetchResult,
  NamedPartition,
  WantedPartition,
} from "../fetch/fetch-session.ts";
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
    const { sessionEpoch, rackId } = request;
    const selector = { sessionId: request.sessionId, sessionEpoch, usesTopicIds, rackId };
    const opened = fetchSessions.open(selector, changeOf(request));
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
    const { responses, nodeEndpoints } = responsesOf(results, context, isolation);
    return { errorCode: 0, sessionId, responses, nodeEndpoints };
  },
});

const topicIdsSince = 13;
/** The first version whose clients know KAFKA_STORAGE_ERROR. */
const storageErrorSince = 6;

function changeOf({ topics, forgottenTopicsData }: FetchRequest): Change {
  const wanted: WantedPartition[] = [];
  for (const { topic: name, topicId, partitions } of topics) {
    for (const each of partitions) {
      wanted.push({
        name,
        topicId: name === "" ? topicId : "",
        partition: each.partition,
        leaderEpoch: each.currentLeaderEpoch,
        offset: each.fetchOffset,
        lastEpoch: each.lastFetchedEpoch,
        bytesMax: each.partitionMaxBytes,
      });
    }
  }
  const forgotten: NamedPartition[] = [];
  for (const { topic: name, topicId, partitions } of forgottenTopicsData) {
    for (const partition of partitions) {
      forgotten.push({ name, topicId: name === "" ? topicId : "", partition });
    }
  }
  return { wanted, forgotten };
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
  let errors: PartitionErrors | undefined;
  const responses: { topic: string; topicId: string; partitions: PartitionResponse[] }[] = [];
  for (const each of results) {
    const { wanted, result } = each;
    let partition: PartitionResponse;
    if (isFailure<FetchedPartition>(result)) {
      errors ??= new PartitionErrors(substitutesFor(context.version));
      partition = toFailedPartition(each, result, errors);
    } else {
      partition = toPartition(wanted.partition, result, isolation);
    }
    // The response keeps the read order, so it can list a topic more than once, as Kafka's does.
    const { name, topicId } = wanted;
    const last = responses.at(-1);
    if (last?.topic === name && last.topicId === topicId) last.partitions.push(partition);
    else responses.push({ topic: name, topicId, partitions: [partition] });
  }
  return { responses, nodeEndpoints: errors?.nodeEndpoints(context) ?? [] };
}

type PartitionResponse = ReturnType<typeof toPartition | typeof toFailedPartition>;

function toPartition(partitionIndex: number, result: FetchedPartition, isolation: Isolation) {
  const { recordSets, preferredReplica } = result;
  const listsAborted = isolation === "readCommitted" && preferredReplica === undefined;
  return {
    partitionIndex,
    errorCode: 0,
    highWatermark: result.highWatermark,
    lastStableOffset: result.lastStable,
    logStartOffset: result.logStart,
    preferredReadReplica: preferredReplica ?? -1,
    abortedTransactions: listsAborted ? (result.aborted ?? []) : null,
    records: recordSets.length > 1 ? Buffer.concat(recordSets) : (recordSets[0] ?? noRecords),
  };
}

function toFailedPartition(
  { wanted, isUnknown }: FetchResult,
  failure: PartitionFailure,
  errors: PartitionErrors,
) {
  const { diverging, bounds } = failure;
  const empty = {
    partitionIndex: wanted.partition,
    highWatermark: bounds?.highWatermark ?? -1,
    lastStableOffset: bounds?.lastStable ?? -1,
    logStartOffset: bounds?.logStart ?? -1,
    abortedTransactions: isUnknown ? [] : null,
    records: noRecords,
  };
  if (diverging === undefined) {
    return { ...empty, ...errors.fields(failure), errorMessage: failure.message };
  }
  const divergingEpoch = { epoch: diverging.epoch, endOffset: diverging.end };
  return { ...empty, errorCode: 0, divergingEpoch };
}

const noRecords = new Uint8Array(0);
