import type { Timers } from "@sordini/base";
import { type DiskSpace, diskSpaceOf, type Files } from "@sordini/storage";
import { diskSpaceWaitMsMax } from "./limits.ts";

/**
 * Reads the space of one directory for scrapes. A call to a disk that hangs occupies a thread of
 * Node's small pool, so only one call is made at a time, and no scrape waits long for it.
 */
export class DiskSpaceReader {
  readonly directory: string;
  readonly #files: Files;
  readonly #timers: Timers;
  /** The call in flight. It resolves by the time limit, but is kept until the disk responds. */
  #reading: Promise<DiskSpace | null> | null = null;

  constructor(directory: string, { files, timers }: { files: Files; timers: Timers }) {
    this.directory = directory;
    this.#files = files;
    this.#timers = timers;
  }

  /** Resolves to null if the disk has failed or does not respond in time. */
  read(): Promise<DiskSpace | null> {
    this.#reading ??= new Promise((resolve, reject) => {
      const timer = this.#timers.after(diskSpaceWaitMsMax, () => resolve(null));
      void diskSpaceOf(this.#files, this.directory)
        .finally(() => {
          timer.cancel();
          this.#reading = null;
        })
        .then(resolve, reject);
    });
    return this.#reading;
  }
}
