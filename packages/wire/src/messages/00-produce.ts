import { api } from "../api.ts";
import {
  array,
  int16,
  int32,
  int64,
  privateField,
  records,
  string,
  struct,
  uuid,
} from "../schema.ts";
import { leaderIdAndEpoch, nodeEndpoint } from "./shared.ts";

export const produce = api({
  key: 0,
  name: "Produce",
  versions: [3, 13],
  flexibleSince: 9,
  request: {
    transactionalId: string({ nullable: true, default: null }),
    acks: int16(),
    timeoutMs: int32(),
    topicData: array({
      name: string({ until: 12 }),
      topicId: uuid({ since: 13 }),
      partitionData: array({
        index: int32(),
        records: records({ nullable: true }),
        /** Makes a leader wait for this epoch, and refuse a request from an earlier one. */
        currentLeaderEpoch: privateField(0, int32({ default: -1 })),
      }),
    }),
  },
  response: {
    responses: array({
      name: string({ until: 12 }),
      topicId: uuid({ since: 13 }),
      partitionResponses: array({
        index: int32(),
        errorCode: int16(),
        baseOffset: int64(),
        logAppendTimeMs: int64({ default: -1 }),
        logStartOffset: int64({ since: 5, default: -1 }),
        recordErrors: array(
          {
            batchIndex: int32(),
            batchIndexErrorMessage: string({ nullable: true, default: null }),
          },
          { since: 8 },
        ),
        errorMessage: string({ since: 8, nullable: true }),
        currentLeader: struct(leaderIdAndEpoch, { since: 10, tag: 0 }),
      }),
    }),
    throttleTimeMs: int32({ default: 0 }),
    nodeEndpoints: array(nodeEndpoint, { since: 10, tag: 0 }),
  },
});
