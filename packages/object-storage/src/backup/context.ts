import type { NodeId } from "@sordini/base";
import type { CallPeer, ClusterClock, Groups, PartitionTable } from "@sordini/broker/feature";
import type { RemoteContext } from "../context.ts";
import type { RemoteStorage } from "../remote-storage.ts";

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
