import type { BrokerCore } from "@sordini/broker/feature";
import type { Backups } from "./backup/backups.ts";
import type { RemoteStorage } from "./remote-storage.ts";
import type { AppendPorts } from "./restore/restore-records.ts";

/** The components that the operations of object storage use. Two of them need a store. */
export interface ObjectStorageCore extends BrokerCore {
  readonly remote: RemoteStorage | undefined;
  readonly backups: Backups | undefined;
  readonly restore: AppendPorts;
}
