import type { NodeId } from "@sordini/base";
import type { ClusterClock } from "../../../broker/src/controller/cluster-clock.ts";
import type { Groups } from "../../../broker/src/groups/groups.ts";
import type { RemoteContext } from "../context.ts";
import type { RemoteStorage } from "../remote-storage.ts";
import type { PartitionTable } from "../../../broker/src/replicas/partition-table.ts";
import type { CallPeer } from "../../../broker/src/peer-calls.ts";

export interface BackupContext extends RemoteContext {
  readonly nodeId: NodeId;
  readonly clock: ClusterClock;
  readonly remote: RemoteStorage;
  readonly partitions: PartitionTable;
  readonly groups: Pick<Groups, "readShard" | "cutShard">;
  readonly callPeer: CallPeer;
}

/** Ends an attempt to create a backup. */
export class BackupError extends Error {
  override readonly name = "BackupError";
}
