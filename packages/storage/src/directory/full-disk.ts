import { PersistentProblemLogger } from "@sordini/base";
import { asStorageError } from "../errors.ts";
import type { SegmentedLog } from "../log/segmented-log.ts";
import type { StartOptions } from "./start-options.ts";

/** What a directory does while it waits for free space (docs/design/storage.md#full-disks). */
export class FullDisk {
  readonly #options: Pick<StartOptions, "directory" | "limits" | "reserve">;
  readonly #logger: PersistentProblemLogger;
  #reclaimError: string | undefined;

  constructor({ ports, directory, limits, reserve }: StartOptions) {
    this.#options = { directory, limits, reserve };
    const resolvedMessage = "The disk has enough free space again";
    this.#logger = new PersistentProblemLogger({ ...ports, resolvedMessage });
  }

  /** See `LogDirectory.hasFreeSpace`. */
  async hasFreeSpace(): Promise<boolean> {
    const { directory, reserve } = this.#options;
    const space = await reserve.checkFreeSpace();
    if (space === undefined) return false;
    const { isEnough, freeBytes } = space;
    const reclaimError = this.#reclaimError;
    const fields = { directory, freeBytes, wantedBytes: reserve.wantedBytes, reclaimError };
    this.#logger.update(isEnough ? null : { logMessage: "Waiting for free disk space", fields });
    return isEnough;
  }

  /** See `LogDirectory.reclaimSpace`. An eighth of the reserve stays free for the metadata log. */
  async reclaimSpace(logs: readonly SegmentedLog[]): Promise<void> {
    this.#reclaimError = undefined;
    for (const log of logs) {
      try {
        await log.reclaimer.run(this.#options.limits.reserveBytes / 8);
      } catch (error) {
        this.#reclaimError = asStorageError(error).message;
      }
    }
  }
}
