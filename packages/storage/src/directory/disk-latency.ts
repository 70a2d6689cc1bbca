import { type DiskSample, type Millis, OperationTimer } from "@sordini/base";
import type { GroupCommit } from "../journal/group-commit.ts";
import { FileError } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";

interface DiskLatencyOptions extends Pick<StoragePorts, "files" | "clock" | "log"> {
  readonly directory: string;
  readonly commits: Pick<
    GroupCommit<never>,
    "commitTimer" | "syncTimer" | "writeTimer" | "online" | "goOffline"
  >;
}

/**
 * Measures a disk by its group commits, because appends wait for those. While none of them syncs,
 * it syncs the directory, so that the latency of every disk includes a sync and can be compared.
 */
export class DiskLatency {
  readonly #options: DiskLatencyOptions;
  readonly #probes = new OperationTimer();

  constructor(options: DiskLatencyOptions) {
    this.#options = options;
  }

  /** Returns the current latency, which is 0 if the directory is offline. Call it periodically. */
  sample(): DiskSample {
    const { commits, clock } = this.#options;
    if (!commits.online) return { commitMs: 0, syncMs: 0 };
    const now = clock.monotonicMs();
    const probes = this.#probes;
    const commitMs = recentSample(commits.commitTimer, now);
    const syncMs = recentSample(commits.syncTimer, now) ?? 0;
    const writeMs = recentSample(commits.writeTimer, now) ?? 0;
    const probeMs = probes.sample(now);
    const isIdle = commitMs === null;
    const otherMs = Math.max(writeMs, isIdle || probes.isPending ? probeMs : 0);
    const isProbeDue = !probes.isPending && (probes.isStale(now) || probes.isSlow(now));
    if (isIdle && isProbeDue) void this.#probe();
    return { commitMs: Math.max(commitMs ?? 0, otherMs), syncMs: Math.max(syncMs, otherMs) };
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

/** Takes the timer's sample. Returns null unless an operation is pending or has just ended. */
function recentSample(timer: OperationTimer, now: Millis): Millis | null {
  const sampleMs = timer.sample(now);
  return timer.isPending || !timer.isStale(now) ? sampleMs : null;
}
