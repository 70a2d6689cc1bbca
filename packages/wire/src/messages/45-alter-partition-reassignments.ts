import { api } from "../api.ts";
import { array, bool, int16, int32, privateField, string } from "../schema.ts";

export const alterPartitionReassignments = api({
  key: 45,
  name: "AlterPartitionReassignments",
  versions: [0, 1],
  flexibleSince: 0,
  request: {
    timeoutMs: int32({ default: 60000 }),
    allowReplicationFactorChange: bool({ since: 1, default: true }),
    topics: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        replicas: array(int32, { nullable: true, default: null }),
      }),
    }),
    /** Checks the moves without starting them. */
    validateOnly: privateField(1, bool()),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    allowReplicationFactorChange: bool({ since: 1, default: true }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    responses: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        /** The replicas before the change. */
        from: privateField(1, array(int32)),
        /** The replicas after the change. */
        to: privateField(2, array(int32)),
      }),
    }),
  },
});
