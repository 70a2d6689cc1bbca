import { api } from "../api.ts";
import { array, int16, int32, int64, privateField, string } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

export const deleteRecords = api({
  key: 21,
  name: "DeleteRecords",
  versions: [0, 2],
  flexibleSince: 2,
  request: {
    topics: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        offset: int64(),
        /** If this is set, nothing is deleted from a topic that has another id. */
        topicId: privateField(1, string()),
        /** The partition's leader epoch, as the client knows it. */
        leaderEpoch: privateField(2, int32({ default: -1 })),
      }),
    }),
    timeoutMs: int32(),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    topics: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        lowWatermark: int64(),
        errorCode: int16(),
        errorMessage: privateErrorMessage,
      }),
    }),
  },
});
