import type { RecordsQueryResult, OpaqueBatch, RecordsQuery } from "@sordini/records";

/**
 * The port that looks into batches. Answers at once what takes next to no time, and everything else
 * by a promise that never rejects, in any order: what is quickly done does not wait for the rest. A
 * caller is a connection, named `address:port`; the work is shared out between addresses first.
 * THROTTLING_QUOTA_EXCEEDED when a caller asks too much at a time.
 */
export interface RecordInspector {
  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    question: Q,
    caller: string,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>>;
}
