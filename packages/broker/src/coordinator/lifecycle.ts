import type { MetadataChange } from "../controller/metadata-feed.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

/** The events that a broker reports to each coordinator that `createComponents` lists. */
export interface CoordinatorLifecycle {
  /** Called when this broker starts a leader epoch in a partition of any topic. */
  onLeader(leader: LeaderReplica): void;
  /** Called after each change to the cluster metadata. */
  onMetadata(change: MetadataChange): void;
  /** Releases what belongs to no shard. The shards stop with their partitions. */
  stop?(): void;
}
