import { api } from "../api.ts";
import { array, bool, int16, int32, int64, privateField, string, uint16, uuid } from "../schema.ts";

const replicaState = {
  replicaId: int32(),
  replicaDirectoryId: uuid({ since: 2 }),
  logEndOffset: int64(),
  lastFetchTimestamp: int64({ since: 1, default: -1 }),
  lastCaughtUpTimestamp: int64({ since: 1, default: -1 }),
  /** The public prefix of the replica's directory id. */
  directoryIdPrefix: privateField(1, string()),
  /** The replica's address, because `nodes` has only those of voters. */
  endpoint: privateField(2, string({ nullable: true })),
  /** Whether the replica holds committed entries that the leader lacks. */
  hasDiverged: privateField(3, bool()),
};

export const describeQuorum = api({
  key: 55,
  name: "DescribeQuorum",
  versions: [0, 2],
  flexibleSince: 0,
  request: {
    topics: array({ topicName: string(), partitions: array({ partitionIndex: int32() }) }),
  },
  response: {
    errorCode: int16(),
    errorMessage: string({ since: 2, nullable: true }),
    topics: array({
      topicName: string(),
      partitions: array({
        partitionIndex: int32(),
        errorCode: int16(),
        errorMessage: string({ since: 2, nullable: true }),
        leaderId: int32(),
        leaderEpoch: int32(),
        highWatermark: int64(),
        currentVoters: array(replicaState),
        observers: array(replicaState),
        /** The number of voters that the configuration calls for. */
        configuredVoterCount: privateField(1, int32()),
      }),
    }),
    nodes: array(
      { nodeId: int32(), listeners: array({ name: string(), host: string(), port: uint16() }) },
      { since: 2 },
    ),
  },
});
