import type { RecordsQueryResult, OpaqueBatch, RecordsQuery } from "@sordini/records";

/**
 * The port that runs queries on the records of a batch. A cheap query returns synchronously. An
 * expensive one returns a promise that never rejects, and such queries may complete in any order.
 *
 * `caller` identifies a connection as `address:port`. Capacity is shared fairly between addresses,
 * and then between the connections of each address. A caller with too many queries in flight gets
 * THROTTLING_QUOTA_EXCEEDED.
 */
export interface RecordInspector {
  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    query: Q,
    caller: string,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>>;
}
