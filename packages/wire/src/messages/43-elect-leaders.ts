import { api } from "../api.ts";
import { array, int8, int16, int32, privateField, string } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

export const electLeaders = api({
  key: 43,
  name: "ElectLeaders",
  versions: [0, 2],
  flexibleSince: 2,
  request: {
    electionType: int8({ since: 1 }),
    topicPartitions: array({ topic: string(), partitions: array(int32) }, { nullable: true }),
    timeoutMs: int32({ default: 60000 }),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16({ since: 1 }),
    errorMessage: privateErrorMessage,
    replicaElectionResults: array({
      topic: string(),
      partitionResult: array({
        partitionId: int32(),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        /** The partition's leader after the election. */
        leaderId: privateField(1, int32({ default: -1 })),
      }),
    }),
  },
});
