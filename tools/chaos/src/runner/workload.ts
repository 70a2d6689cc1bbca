import type { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import type { Credentials } from "../cluster/credentials.ts";
import type { FaultKind } from "../faults/fault.ts";
import type { ClusterLoad } from "../load/cluster-load.ts";
import type { LiveView } from "../support/live-view.ts";
import type { RunClock } from "../support/run-clock.ts";
import type { RunOptions } from "./options.ts";
import type { Row } from "./report-text.ts";

/** A running cluster with the plain load: numbered records that every run writes and checks. */
export interface WorkloadContext {
  readonly options: RunOptions;
  readonly cluster: Cluster;
  /** In a secure run, this client is the super user. */
  readonly client: Client;
  /** The user of the workload in a secure run. */
  readonly credentials: Credentials | undefined;
  readonly load: ClusterLoad;
  /** The topic of the plain load. */
  readonly topic: string;
  readonly partitions: number;
  readonly clock: RunClock;
  readonly view: LiveView;
  /** The directory for files that are kept after the run. */
  readonly directory: string;
}

export interface WorkloadVerdict {
  /** The results for `--json`. */
  readonly figures: object;
  /** The results for the terminal. */
  readonly rows: readonly Row[];
  readonly violations: readonly string[];
}

/** How a workload needs the cluster and the plain load to be set up. */
export interface Setup {
  readonly settings?: Readonly<Record<string, string>>;
  /** The partitions of the plain load's topic. Default: 6. */
  readonly partitions?: number;
  /** The rate of the plain load, if `--rate` applies to the workload's own clients instead. */
  readonly plainRecordsPerSecond?: number;
}

/**
 * Clients that run beside the plain load, under any fault. The constructor starts nothing.
 * Disposing of a workload ends whatever `start` began.
 */
export interface Workload extends AsyncDisposable {
  readonly setup?: Setup;
  /** The faults that it adds to the default ones. Most act on its own processes. */
  readonly faults: readonly FaultKind[];
  /** A fault that runs alone before all others, because the checker is stricter until then. */
  readonly firstFault?: FaultKind;
  /** Starts the clients, and resolves once they make progress. */
  start(context: WorkloadContext): Promise<void>;
  /** Announces the faults that follow. The next `untilProgress` comes after they are healed. */
  beforeFaults?(kinds: readonly FaultKind[]): Promise<void>;
  /** Rejects unless the clients make new progress. */
  untilProgress(): Promise<void>;
  /** Is called once all faults are healed, while the plain load still runs. */
  afterFaults?(): Promise<void>;
  /** Lets the clients complete their work. The cluster is healed and the plain load has stopped. */
  finish(): Promise<void>;
  /** Checks the results while the cluster still runs. It is also called after an error. */
  verdict(): Promise<WorkloadVerdict>;
}
