import { api } from "../api.ts";
import { array, bool, int16, int32, int64, privateField, string, uuid } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

export const offsetFetch = api({
  key: 9,
  name: "OffsetFetch",
  versions: [1, 10],
  flexibleSince: 6,
  request: {
    groupId: string({ until: 7 }),
    topics: array(
      { name: string(), partitionIndexes: array(int32) },
      { until: 7, nullable: 2, default: [] },
    ),
    groups: array(
      {
        groupId: string(),
        memberId: string({ since: 9, nullable: true }),
        memberEpoch: int32({ since: 9, default: -1 }),
        topics: array(
          {
            name: string({ until: 9 }),
            topicId: uuid({ since: 10 }),
            partitionIndexes: array(int32),
          },
          { nullable: true },
        ),
      },
      { since: 8 },
    ),
    requireStable: bool({ since: 7 }),
  },
  response: {
    throttleTimeMs: int32({ since: 3 }),
    topics: array(
      {
        name: string(),
        partitions: array({
          partitionIndex: int32(),
          committedOffset: int64(),
          committedLeaderEpoch: int32({ since: 5, default: -1 }),
          metadata: string({ nullable: true }),
          errorCode: int16(),
        }),
      },
      { until: 7 },
    ),
    errorCode: int16({ since: 2, until: 7 }),
    groups: array(
      {
        groupId: string(),
        topics: array({
          name: string({ until: 9 }),
          topicId: uuid({ since: 10 }),
          partitions: array({
            partitionIndex: int32(),
            committedOffset: int64(),
            committedLeaderEpoch: int32({ default: -1 }),
            /** When the offset was committed, by the coordinator's clock. */
            committedAtMs: privateField(1, int64()),
            metadata: string({ nullable: true }),
            errorCode: int16(),
          }),
        }),
        errorCode: int16({ default: 0 }),
        /** Explains the error of the group, or else of its first partition that has failed. */
        errorMessage: privateErrorMessage,
      },
      { since: 8 },
    ),
  },
});
