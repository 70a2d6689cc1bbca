import { type Failure, failure, isFailure, joinBytes } from "@sordini/base";
import type { ShareFetch, SharePartitionResult, ShareResponse } from "@sordini/queues";
import { apis, type RequestOf } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { PartitionErrors } from "../translate/partition-errors.ts";
import {
  byTopicId,
  messageOf,
  noPartitionError,
  shareSubstitutes,
  staleRecordsOf,
  toShareRequest,
} from "../translate/share-requests.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.shareFetch>;

/**
 * ShareFetch v1-2 acknowledges records and acquires more (KIP-932). It responds as soon as it has
 * any record, whatever MinBytes says.
 */
export const shareFetch = handler({
  api: apis.shareFetch,
  versions: [1, 2],
  operations: ["shareFetch"],
  topicsOf: ({ topics }) =>
    topics.map(({ topicId, partitions }) => ({
      name: "",
      topicId,
      partitions: partitions.map(({ partitionIndex }) => partitionIndex),
    })),
  async handle(request, context) {
    const response =
      checkFields(request, context) ??
      (await context.broker.shareFetch(
        toShareRequest(request, fetchOf(request, context)),
        context,
      ));
    if (isFailure<ShareResponse>(response)) {
      return {
        ...outcomeOf(response),
        acquisitionLockTimeoutMs: 0,
        responses: [],
        nodeEndpoints: [],
      };
    }
    const errors = new PartitionErrors(shareSubstitutes);
    return {
      errorCode: 0,
      acquisitionLockTimeoutMs: response.lockDurationMs,
      responses: byTopicId(response.partitions, (result) => toPartition(result, errors)),
      nodeEndpoints: errors.nodeEndpoints(context),
    };
  },
});

const recordLimitMode = 1;

function checkFields(request: Request, { broker, caller }: Context): Failure | null {
  const { isRenewAck, maxWaitMs, minBytes, maxBytes, maxRecords, shareAcquireMode: mode } = request;
  const invalid = (message: string) =>
    broker.checkPermission(caller, "read", { type: "group", name: request.groupId ?? "" }) ??
    failure("INVALID_REQUEST", message);
  if (isRenewAck && [maxWaitMs, minBytes, maxBytes, maxRecords].some((each) => each !== 0)) {
    return invalid("MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0 if IsRenewAck is set");
  }
  if (mode === 0 || mode === recordLimitMode) return null;
  return invalid(`ShareAcquireMode must be 0 or 1, but is ${mode}`);
}

function fetchOf(request: Request, { pipelining }: Context): ShareFetch {
  return {
    workerSession: request.workerSession,
    forgotten: request.forgottenTopicsData.flatMap(({ topicId, partitions }) =>
      partitions.map((partition) => ({ topicId, partition })),
    ),
    maxWaitMs: request.maxWaitMs,
    bytesMax: request.maxBytes,
    // Unlike Fetch, Kafka's ShareFetch does not return a first batch if MaxBytes is 0.
    recordsMax: request.maxBytes === 0 ? 0 : request.maxRecords,
    isExact: request.shareAcquireMode === recordLimitMode,
    recordsPerRange: request.batchSize,
    onWaiting: request.isInterruptible ? (end) => pipelining.onceNextArrives(end) : undefined,
  };
}

function toPartition(result: SharePartitionResult, errors: PartitionErrors) {
  const { fetchError, acknowledgeError, records } = result;
  const fetched = fetchError === null ? noPartitionError : errors.fields(fetchError);
  const acknowledged =
    acknowledgeError === null ? noPartitionError : errors.fields(acknowledgeError);
  return {
    partitionIndex: result.partition,
    errorCode: fetched.errorCode,
    errorMessage: messageOf(fetchError),
    acknowledgeErrorCode: acknowledged.errorCode,
    acknowledgeErrorMessage: messageOf(acknowledgeError),
    currentLeader: (fetchError === null ? acknowledged : fetched).currentLeader,
    records: joinBytes(records.batches),
    acquiredRecords: records.ranges.map(
      ({ from, to, deliveryCount, recordToken, mustRunAlone, firstDeliveryMs }) => ({
        firstOffset: from,
        lastOffset: to - 1,
        deliveryCount,
        recordToken,
        mustRunAlone,
        firstDeliveryMs,
      }),
    ),
    staleRecords: staleRecordsOf(result),
  };
}
