import { api } from "../api.ts";
import { array, bool, int8, int16, int32, privateField, string } from "../schema.ts";
import { operationsOmitted } from "./shared.ts";

export const describeCluster = api({
  key: 60,
  name: "DescribeCluster",
  versions: [0, 2],
  flexibleSince: 0,
  request: {
    includeClusterAuthorizedOperations: bool(),
    endpointType: int8({ since: 1, default: 1 }),
    includeFencedBrokers: bool({ since: 2 }),
    /** Requests the private fields, the real controller, and brokers that lack the listener. */
    includeDetails: privateField(1, bool()),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    endpointType: int8({ since: 1, default: 1 }),
    clusterId: string(),
    controllerId: int32({ default: -1 }),
    brokers: array({
      brokerId: int32(),
      host: string(),
      port: int32(),
      rack: string({ nullable: true, default: null }),
      isFenced: bool({ since: 2 }),
      hostId: privateField(1, string({ nullable: true })),
      mode: privateField(2, string({ default: "active" })),
      partitions: privateField(3, int32()),
      leaders: privateField(4, int32()),
    }),
    clusterAuthorizedOperations: int32({ default: operationsOmitted }),
    metadataVersion: privateField(1, int32({ default: 1 })),
    offlinePartitions: privateField(2, int32()),
  },
});
