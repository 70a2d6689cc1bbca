import { api } from "../api.ts";
import { array, int16, int32, int64, privateField, string, struct, uuid } from "../schema.ts";

export const describeShareGroupOffsets = api({
  key: 90,
  name: "DescribeShareGroupOffsets",
  versions: [0, 1],
  flexibleSince: 0,
  request: {
    groups: array({
      groupId: string(),
      topics: array({ topicName: string(), partitions: array(int32) }, { nullable: true }),
    }),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    groups: array({
      groupId: string(),
      topics: array({
        topicName: string(),
        topicId: uuid(),
        partitions: array({
          partitionIndex: int32(),
          startOffset: int64(),
          leaderEpoch: int32(),
          lag: int64({ since: 1, default: -1 }),
          /** The number of jobs in each state, if the group has state for the partition. */
          counts: privateField(
            0,
            struct({
              ready: int64(),
              active: int64(),
              retrying: int64(),
              deadLettering: int64(),
              dead: int64(),
              expired: int64(),
            }),
          ),
          errorCode: int16(),
          errorMessage: string({ nullable: true, default: null }),
        }),
      }),
      errorCode: int16(),
      errorMessage: string({ nullable: true, default: null }),
    }),
  },
});
