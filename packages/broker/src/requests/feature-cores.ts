import type { Backups } from "../../../object-storage/src/backup/backups.ts";
import type { RestorePorts } from "../../../object-storage/src/restore/restore-records.ts";
import type { PartitionLeaders } from "../queue-ports.ts";
import type { RemoteStorage } from "../../../object-storage/src/remote-storage.ts";
import type { Scheduler } from "../scheduler/scheduler.ts";
import type { SharePath } from "../share/share-path.ts";
import type { BrokerCore } from "./core.ts";

/** The components that the operations of queues use. */
export interface QueueCore extends BrokerCore {
  readonly share: SharePath;
  readonly queueCalls: PartitionLeaders;
  readonly scheduler: Scheduler;
}

/** The components that the operations of object storage use. Two of them need a store. */
export interface ObjectStorageCore extends BrokerCore {
  readonly remote: RemoteStorage | undefined;
  readonly backups: Backups | undefined;
  readonly restore: RestorePorts;
}
