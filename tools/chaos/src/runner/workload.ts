import type { Admin } from "@sordini/client";
import type { Credentials } from "../cluster/credentials.ts";
import type { RunClock } from "../support/run-clock.ts";

export interface WorkloadContext {
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  /** An administrator, who may also describe the cluster and its internal topics. */
  readonly admin: Admin;
  readonly clock: RunClock;
  /** The directory for files that are kept after the run. */
  readonly directory: string;
}

/** Clients that a timed run exposes to its faults, in addition to its plain producers. */
export interface Workload {
  /** Starts the clients, and resolves once they make progress. */
  start(context: WorkloadContext): Promise<void>;
  /** Called after each episode. Rejects unless the clients make progress again. */
  untilRecovered(): Promise<void>;
  /** Stops the clients and reads their records back. The cluster has been healed. */
  finish(): Promise<void>;
  /** Stops whatever still runs, saves and checks the history, and returns the violations. */
  close(): Promise<readonly string[]>;
}
