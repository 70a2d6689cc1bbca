import { api } from "../api.ts";
import { array, bool, int16, int32, privateField, string, struct } from "../schema.ts";

export const listPartitionReassignments = api({
  key: 46,
  name: "ListPartitionReassignments",
  versions: [0, 0],
  flexibleSince: 0,
  request: {
    timeoutMs: int32({ default: 60000 }),
    topics: array(
      { name: string(), partitionIndexes: array(int32) },
      { nullable: true, default: null },
    ),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    topics: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        replicas: array(int32),
        addingReplicas: array(int32),
        removingReplicas: array(int32),
        /** The replicas before and after the move, the leader and the ISR. */
        details: privateField(
          1,
          struct({ from: array(int32), to: array(int32), leaderId: int32(), isr: array(int32) }),
        ),
      }),
    }),
    /** Whether a balancing run is in progress. */
    isBalancing: privateField(1, bool()),
  },
});
