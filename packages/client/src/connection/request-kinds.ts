import { alterSchedule, type Api, apis, describeSchedule, restoreRecords } from "@sordini/wire";

/**
 * How a request survives a pooled connection that was dropped silently.
 *
 * - "read": it changes nothing, so after a silence it is also sent on a new connection.
 * - "change": it must not be sent twice, so the connection is tested first.
 * - "data": a test would halve its throughput, so there is one only after a long idle time. The
 *   broker recognizes a repetition, and the caller leaves time for one.
 */
export type RequestKind = "read" | "change" | "data";

const reads: ReadonlySet<Api> = new Set([
  apis.apiVersions,
  apis.consumerGroupDescribe,
  apis.describeAcls,
  apis.describeClientQuotas,
  apis.describeCluster,
  apis.describeConfigs,
  apis.describeGroups,
  apis.describeLogDirs,
  apis.describeQuorum,
  apis.describeShareGroupOffsets,
  apis.describeTopicPartitions,
  apis.describeTransactions,
  apis.describeUserScramCredentials,
  apis.fetch,
  apis.findCoordinator,
  apis.listGroups,
  apis.listOffsets,
  apis.listPartitionReassignments,
  apis.listTransactions,
  apis.metadata,
  apis.offsetFetch,
  apis.offsetForLeaderEpoch,
  apis.shareGroupDescribe,
  describeSchedule,
]);

const data: ReadonlySet<Api> = new Set([
  apis.addOffsetsToTxn,
  apis.addPartitionsToTxn,
  apis.endTxn,
  apis.txnOffsetCommit,
  alterSchedule,
  restoreRecords,
]);

/** An API that is not listed counts as a change, which is always safe. */
export function kindOf(api: Api): RequestKind {
  if (reads.has(api)) return "read";
  return data.has(api) ? "data" : "change";
}
