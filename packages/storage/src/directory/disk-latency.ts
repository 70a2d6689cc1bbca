import { type Millis, OperationTimer } from "@sordini/base";
import type { GroupCommit } from "../journal/group-commit.ts";
import { FileError } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";

interface DiskLatencyOptions extends Pick<StoragePorts, "files" | "clock" | "log"> {
  readonly directory: string;
  readonly commits: Pick<GroupCommit<never>, "timer" | "online" | "goOffline">;
}

/**
 * Measures a disk by its group commits, because appends wait for those. While there are none, it
 * syncs the directory instead, so that an idle disk can be compared with a busy one.
 */
export class DiskLatency {
  readonly #options: DiskLatencyOptions;
  readonly #probes = new OperationTimer();

  constructor(options: DiskLatencyOptions) {
    this.#options = options;
  }

  /** Returns the current latency, which is 0 if the directory is offline. Call it periodically. */
  sample(): Millis {
    const { commits, clock } = this.#options;
    if (!commits.online) return 0;
    const now = clock.monotonicMs();
    const probes = this.#probes;
    const commitMs = commits.timer.sample(now);
    const probeMs = probes.sample(now);
    const isBusy = commits.timer.isPending || !commits.timer.isStale(now);
    if (isBusy) return probes.isPending ? Math.max(commitMs, probeMs) : commitMs;
    if (!probes.isPending && (probes.isStale(now) || probes.isSlow(now))) void this.#probe();
    return probeMs;
  }

  async #probe(): Promise<void> {
    const { files, directory, clock, log } = this.#options;
    this.#probes.start(clock.monotonicMs());
    try {
      await files.syncDirectory(directory);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      // The kernel may report a failed sync only once, so only a failed open is harmless (I26).
      if (error.code === "EIO") this.#options.commits.goOffline(error);
      else log.debug("Failed to probe a log directory", { directory, reason: error.message });
    }
    this.#probes.end(clock.monotonicMs());
  }
}
