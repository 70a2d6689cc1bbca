import type { Clock, LogSink, Millis, Rng, Timers } from "@sordini/base";
import type { ClusterView, ControllerClient, MetadataSync } from "@sordini/broker/feature";
import type { BrokerProcess } from "@sordini/metadata";
import { ObjectStoreError, type WritePorts } from "./format/index.ts";

/** A server sets only the grace periods. Tests and the simulator override the others too. */
export const defaultRemoteLimits = {
  /** A partition is uploaded when this much is waiting. Buffers take four times as much. */
  objectBytes: 16 * 1024 * 1024,
  blockBytes: 2 * 1024 * 1024,
  /** The memory for the downloads of consumers. */
  cacheBytes: 128 * 1024 * 1024,
  /** The number of extents in a page of a manifest. */
  pageLength: 64,
  /**
   * How long less than `objectBytes` of new records wait for their upload if no cut asks for it. It
   * is well above the default interval of backups, so that it adds no puts to theirs.
   */
  uploadDelayMs: 420_000,
  /** How long retention or DeleteRecords waits for a cut's upload before that voids the cut. */
  deletionWaitMs: 25_000,
  /** The least time between two deletions by local retention while a replica is catching up. */
  catchUpMs: 10_000,
  /** Local retention counts as stuck once a leader has deleted nothing for this long. */
  stuckAfterMs: 3_600_000,
  /** How often the partitions that have changed are checked. */
  uploadCheckMs: 1000,
  /** The pause after an error. */
  retryMs: 5000,
  /** How often a broker checks who owns the store, and the cluster begins a generation. */
  ownershipCheckMs: 60_000,
  /** How long each step of a backup waits for leaders and uploads. */
  backupWaitMs: 30_000,
  /** No hold of a cut delays the producers for longer. Only an overloaded cluster comes near it. */
  holdMsMax: 30_000,
  /** How long a broker waits for its first pass over the store, or after one could not begin. */
  collectIntervalMs: 300_000,
  /** The time between two passes, both of which must find an object unused. */
  collectGraceMs: 1_800_000,
  /** The longest `collectGraceMs` that another broker may have, or 0 if all have the same. */
  collectGraceMsMax: 0,
  /** How long after a change of the retention a backup keeps the one under which it was created. */
  retentionChangeDelayMs: 86_400_000,
};

export type RemoteLimits = Readonly<typeof defaultRemoteLimits>;

/** What all users of the object store within a broker share. */
export interface RemoteContext extends WritePorts {
  /** This broker's `sordini.object.store.url`. */
  readonly url: string;
  readonly limits: RemoteLimits;
  readonly view: ClusterView;
  readonly client: Pick<ControllerClient, "submit">;
  readonly sync: Pick<MetadataSync, "barrier">;
  readonly sender: () => BrokerProcess;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly log: LogSink;
}

/** Returns `error` if the store has caused it. Any other error is a bug, and is rethrown. */
export function asStoreError(error: unknown): ObjectStoreError {
  if (error instanceof ObjectStoreError) return error;
  throw error;
}

/** Runs `step` until the result is cancelled. Each step returns the pause before the next one. */
export function repeat(timers: Timers, firstDelayMs: Millis, step: () => Promise<Millis>) {
  let isCancelled = false;
  const run = (): void =>
    void step().then((pauseMs) => {
      if (!isCancelled) timer = timers.after(pauseMs, run);
    });
  let timer = timers.after(firstDelayMs, run);
  return {
    cancel(): void {
      isCancelled = true;
      timer.cancel();
    },
  };
}
