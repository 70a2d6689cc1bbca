import { api } from "../api.ts";
import { array, bool, int16, int32, string, struct, uuid } from "../schema.ts";
import {
  acknowledgementBatch,
  leaderIdAndEpoch,
  listsAllLocks,
  nodeEndpoint,
  staleRecords,
} from "./shared.ts";

export const shareAcknowledge = api({
  key: 79,
  name: "ShareAcknowledge",
  versions: [1, 2],
  flexibleSince: 0,
  request: {
    groupId: string({ nullable: true, default: null }),
    memberId: string({ nullable: true }),
    shareSessionEpoch: int32(),
    isRenewAck: bool({ since: 2, default: false }),
    topics: array({
      topicId: uuid(),
      partitions: array({
        partitionIndex: int32(),
        acknowledgementBatches: array(acknowledgementBatch),
        listsAllLocks,
      }),
    }),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    acquisitionLockTimeoutMs: int32({ since: 2 }),
    responses: array({
      topicId: uuid(),
      partitions: array({
        partitionIndex: int32(),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        currentLeader: struct(leaderIdAndEpoch),
        staleRecords,
      }),
    }),
    nodeEndpoints: array(nodeEndpoint),
  },
});
