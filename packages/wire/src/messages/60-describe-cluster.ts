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
      /** The broker's `sordini.host.id`. */
      hostId: privateField(1, string({ nullable: true })),
      /** Whether the broker is active, in maintenance or draining. */
      mode: privateField(2, string({ default: "active" })),
      /** The number of replicas that the broker holds. */
      partitions: privateField(3, int32()),
      /** The number of partitions that the broker leads. */
      leaders: privateField(4, int32()),
    }),
    clusterAuthorizedOperations: int32({ default: operationsOmitted }),
    /** The finalized level of `metadata.version`. */
    metadataVersion: privateField(1, int32({ default: 1 })),
    /** The number of partitions without a leader. */
    offlinePartitions: privateField(2, int32()),
  },
});
