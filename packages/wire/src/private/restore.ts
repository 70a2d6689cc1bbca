import { api } from "../api.ts";
import { array, bytes, firstPrivateNumber, int16, int32, int64, string, uuid } from "../schema.ts";

/**
 * Appends batches at their offsets to a topic that is being restored or mirrored
 * (docs/design/backup.md#restore). The leader appends them only if they begin at its log end, so a
 * retry is harmless. It needs Alter on the cluster.
 */
export const restoreRecords = api({
  key: firstPrivateNumber + 15,
  name: "RestoreRecords",
  versions: [1, 1],
  flexibleSince: 0,
  request: {
    timeoutMs: int32(),
    partitions: array({
      topicId: uuid(),
      partition: int32(),
      leaderEpoch: int32(),
      /** The log start is raised to this offset, or to the log end if that is lower. */
      logStart: int64(),
      /** Batches without a producer or gaps between them. There may be none. */
      batches: bytes(),
    }),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    /** The results, in the order of the request. */
    partitions: array({
      errorCode: int16(),
      errorMessage: string({ nullable: true, default: null }),
      /** The log end offset after the append. All records below it have committed. */
      logEnd: int64({ default: -1 }),
    }),
  },
});
