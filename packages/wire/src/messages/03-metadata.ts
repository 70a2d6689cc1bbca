import { api } from "../api.ts";
import { array, bool, int16, int32, int64, privateField, string, struct, uuid } from "../schema.ts";
import { nodeEndpoint, operationsOmitted, privateErrorMessage } from "./shared.ts";

export const metadata = api({
  key: 3,
  name: "Metadata",
  versions: [0, 13],
  flexibleSince: 9,
  request: {
    topics: array(
      { topicId: uuid({ since: 10 }), name: string({ nullable: 10 }) },
      { nullable: 1 },
    ),
    allowAutoTopicCreation: bool({ since: 4, default: true }),
    includeClusterAuthorizedOperations: bool({ since: 8, until: 10 }),
    includeTopicAuthorizedOperations: bool({ since: 8 }),
    /** A leader that the client cannot reach. The response waits briefly for it to be fenced. */
    unreachableLeaderId: privateField(0, int32({ default: -1 })),
  },
  response: {
    throttleTimeMs: int32({ since: 3 }),
    brokers: array({
      nodeId: int32(),
      host: string(),
      port: int32(),
      rack: string({ since: 1, nullable: true }),
    }),
    clusterId: string({ since: 2, nullable: true }),
    controllerId: int32({ since: 1, default: -1 }),
    topics: array({
      errorCode: int16(),
      name: string({ nullable: 12 }),
      topicId: uuid({ since: 10 }),
      isInternal: bool({ since: 1 }),
      partitions: array({
        errorCode: int16(),
        partitionIndex: int32(),
        leaderId: int32(),
        leaderEpoch: int32({ since: 7, default: -1 }),
        replicaNodes: array(int32),
        isrNodes: array(int32),
        offlineReplicas: array(int32, { since: 5 }),
        /** The eligible leader replicas and the running move. Most partitions have neither. */
        details: privateField(
          1,
          struct(
            {
              elr: array(int32),
              lastKnownElr: array(int32),
              adding: array(int32),
              removing: array(int32),
            },
            { nullable: true },
          ),
        ),
      }),
      topicAuthorizedOperations: int32({ since: 8, default: operationsOmitted }),
      errorMessage: privateErrorMessage,
    }),
    clusterAuthorizedOperations: int32({ since: 8, until: 10, default: operationsOmitted }),
    errorCode: int16({ since: 13 }),
    /** How far the broker has replayed the metadata log. */
    metadataOffset: privateField(1, int64()),
    /** The active controller, which unlike `controllerId` need not be a broker. */
    activeControllerId: privateField(2, int32({ default: -1 })),
    /** The brokers that are registered but fenced. */
    fencedBrokers: privateField(3, array(nodeEndpoint)),
  },
});
