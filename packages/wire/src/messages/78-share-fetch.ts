import { api } from "../api.ts";
import {
  array,
  bool,
  int16,
  int32,
  int64,
  int8,
  privateField,
  records,
  string,
  struct,
  uuid,
} from "../schema.ts";
import {
  acknowledgementBatch,
  leaderIdAndEpoch,
  listsAllLocks,
  nodeEndpoint,
  staleRecords,
} from "./shared.ts";

export const shareFetch = api({
  key: 78,
  name: "ShareFetch",
  versions: [1, 2],
  flexibleSince: 0,
  request: {
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    shareSessionEpoch: int32(),
    maxWaitMs: int32(),
    minBytes: int32(),
    maxBytes: int32({ default: 0x7fffffff }),
    maxRecords: int32(),
    batchSize: int32(),
    shareAcquireMode: int8({ since: 2, default: 0 }),
    isRenewAck: bool({ since: 2, default: false }),
    topics: array({
      topicId: uuid(),
      partitions: array({
        partitionIndex: int32(),
        acknowledgementBatches: array(acknowledgementBatch),
        listsAllLocks,
      }),
    }),
    forgottenTopicsData: array({ topicId: uuid(), partitions: array(int32) }),
    /** Makes a fetch that waits for records respond as soon as the next request arrives. */
    isInterruptible: privateField(0, bool()),
    /**
     * A positive number in the request that opens a session makes the member a worker, whose locks
     * outlast connections and leaders (docs/design/queues.md). It rises with each session that the
     * member opens, so that a delayed request cannot replace a newer session. A worker may
     * acknowledge in the opening request, and may renew in any request, without `isRenewAck`.
     */
    workerSession: privateField(1, int32()),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32(),
    responses: array({
      topicId: uuid(),
      partitions: array({
        partitionIndex: int32(),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        acknowledgeErrorCode: int16(),
        acknowledgeErrorMessage: string({ nullable: true, default: null }),
        currentLeader: struct(leaderIdAndEpoch),
        records: records(),
        acquiredRecords: array({
          firstOffset: int64(),
          lastOffset: int64(),
          deliveryCount: int16(),
          /**
           * For a worker, two deliveries of an offset are the same job if their tokens are
           * equal. The token differs after a reset, a truncation or the retry of a dead job.
           */
          recordToken: privateField(0, int32()),
          /** Tells a worker that the record was lost twice, and may be what kills workers. */
          mustRunAlone: privateField(1, bool()),
          /** For a worker: the cluster's time if the group never had the records before, or 0. */
          firstDeliveryMs: privateField(2, int64()),
        }),
        staleRecords,
      }),
    }),
    nodeEndpoints: array(nodeEndpoint),
  },
});
