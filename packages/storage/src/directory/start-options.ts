import type { JournalBounds } from "../journal/journal-scan.ts";
import type { StorageLimits } from "../limits.ts";
import type { FileCache } from "../ports/file-cache.ts";
import type { FileLock } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { RecoveredLog } from "../recovery/log-recovery.ts";
import type { LogConfig } from "../types.ts";
import type { LogDirectoryEvents } from "../directory-types.ts";
import type { MetaProperties } from "./meta-properties.ts";
import type { Reserve } from "./reserve.ts";

/** The result of recovery, which `openLogDirectory` passes to the log directory. */
export interface StartOptions {
  readonly ports: StoragePorts;
  readonly directory: string;
  readonly meta: MetaProperties;
  readonly limits: StorageLimits;
  readonly cache: FileCache;
  /** The start and the current end of the journal. */
  readonly bounds: JournalBounds;
  readonly lock: FileLock;
  readonly wasClean: boolean;
  /** Whether the file with the stored high watermarks exists. */
  readonly hasHighWatermarks: boolean;
  /** Whether `close` writes the clean-shutdown flag. */
  readonly marksCleanShutdown: boolean;
  /** The recovered logs. Each is synced and checkpointed, except for a journaled tail. */
  readonly logs: readonly Omit<RecoveredLog, "unsyncedTail">[];
  readonly config: LogConfig;
  readonly events: LogDirectoryEvents;
  readonly reserve: Reserve;
  /** True if the reserve did not fit. The first append then exhausts the directory. */
  readonly isFull: boolean;
}
