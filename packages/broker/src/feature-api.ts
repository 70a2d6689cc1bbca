// This is "@sordini/broker/feature": all that a feature in another package may use of the core
// (docs/design/broker-features.md).

export { abortedTransactionOf, groupByProducer } from "./aborted-transactions.ts";
export { type Call, callerIdOf } from "./admission/caller.ts";
export type { Pause } from "./admission/large-requests.ts";
export { TimeLookupQueue } from "./admission/time-lookup-queue.ts";
export type { BrokerOptions } from "./broker-options.ts";
export type { FeatureFactory } from "./broker.ts";
export {
  type ColdBlock,
  type ColdLeader,
  type ColdLog,
  downloading,
  type FetchedEpoch,
} from "./cold-log.ts";
export type { Components } from "./components.ts";
export { ClusterClock } from "./controller/cluster-clock.ts";
export type { ClusterView } from "./controller/cluster-view.ts";
export type { ControllerClient } from "./controller/controller-client.ts";
export type { MetadataChange } from "./controller/metadata-feed.ts";
export { MetadataSync } from "./controller/metadata-sync.ts";
export type { BrokerFeature } from "./feature.ts";
export { abortedTransactionsIn } from "./fetch/aborted-reads.ts";
export type { GroupsApi } from "./groups/api.ts";
export type { Groups } from "./groups/groups.ts";
export { offsetsTopic } from "./groups/offsets-topic.ts";
export { sampleItems } from "./health-source.ts";
export { coldWaitMs, internalTimeoutMs, limitLogIntervalMs, slowRetryMs } from "./limits.ts";
export { recordRetention } from "./maintenance/retention-manager.ts";
export {
  type CallPeer,
  partitionFields,
  type PeerCallRow,
  peerMethod,
  type PeerMethod,
  quantity,
  serving,
} from "./peer-calls.ts";
export type { PeerCall } from "./peer-stream.ts";
export type { LoadedShareState, ShareStateStore } from "./queue-ports.ts";
export { CommitHold } from "./replicas/commit-hold.ts";
export { isEndStalled } from "./replicas/deletable-end.ts";
export type { RecordDeleter } from "./replicas/delete-records.ts";
export {
  findLeaderReplica,
  type PartitionWithEpoch,
  type ReplicaLookup,
} from "./replicas/find-leader.ts";
export { type LeaderReplica, leaderReplicaOf } from "./replicas/leader-replica.ts";
export type { LogPin } from "./replicas/log-pins.ts";
export { PartitionTable } from "./replicas/partition-table.ts";
export type { Partition } from "./replicas/partition.ts";
export type { PausedWork } from "./replicas/paused-work.ts";
export { validatePushedBatches } from "./replicas/pushed-batches.ts";
export type { ReplicaObserver } from "./replicas/readable-replica.ts";
export { notImporting } from "./replicas/importing.ts";
export { adminOperations } from "./requests/admin-operations.ts";
export type { BrokerCore } from "./requests/core.ts";
export { mapInSlices, operation, operationSet } from "./requests/operation.ts";
export { onCluster } from "./requests/rules.ts";
export type { TransactionCoordinator } from "./transactions/coordinator.ts";
export { transactionStateTopic } from "./transactions/state-topic.ts";
