import { api } from "../api.ts";
import { array, bytes, firstPrivateNumber, int16, int32, int64, string, uuid } from "../schema.ts";

/**
 * Appends batches at their offsets to a topic that is being restored or mirrored
 * (docs/design/backup.md#restore). The leader appends them only if they begin at its log end, so a
 * retry is harmless. It needs Alter on the cluster. Version 0 takes only one partition.
 */
export const restoreRecords = api({
  key: firstPrivateNumber + 15,
  name: "RestoreRecords",
  versions: [0, 1],
  flexibleSince: 0,
  request: {
    topicId: uuid({ until: 0 }),
    partition: int32({ until: 0 }),
    leaderEpoch: int32({ until: 0 }),
    timeoutMs: int32(),
    logStart: int64({ until: 0 }),
    batches: bytes({ until: 0 }),
    partitions: array(
      {
        topicId: uuid(),
        partition: int32(),
        leaderEpoch: int32(),
        /** The log start is raised to this offset, or to the log end if that is lower. */
        logStart: int64(),
        /** Batches without a producer or gaps between them. There may be none. */
        batches: bytes(),
      },
      { since: 1 },
    ),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16({ until: 0 }),
    errorMessage: string({ until: 0, nullable: true, default: null }),
    logEnd: int64({ until: 0, default: -1 }),
    /** The results, in the order of the request. */
    partitions: array(
      {
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
        /** The log end offset after the append. All records below it have committed. */
        logEnd: int64({ default: -1 }),
      },
      { since: 1 },
    ),
  },
});
