import type { ClientLogger, Probe, Topic, TransactionalProducerOptions } from "@sordini/client";
import type { Readers } from "./queries.ts";

/** The options that affect the results of a topology. */
export interface ProcessingOptions {
  /** An existing topic for records that fail. Without it, such a record stops the app. */
  readonly deadLetter?: Topic;
  /**
   * How long a partition that has been read to its end may hold back the watermark. After that, it
   * is idle and follows the other partitions. Default: 2 s. A smaller `idleMs` takes its place.
   */
  readonly idlePartitionMs?: number;
  /**
   * After all input partitions of an operator have been at their ends for this long, its event
   * time advances with the wall clock while a window or timer is open.
   * Default: event time advances only with records.
   */
  readonly idleMs?: number;
}

/** The options of `Topology.start`. */
export interface StartOptions extends ProcessingOptions {
  /** The directory for this instance's copy of the state. Each instance needs its own. */
  readonly stateDir: string;
  /**
   * Where to start in a source topic that is new to the app. "latest" skips only records that were
   * written before the first `start` with that topic resolved. Default: "earliest".
   */
  readonly from?: "earliest" | "latest";
  /**
   * Whether windows, timers and joins wait for the Streams apps that write their sources. With
   * false, the backlog of such an app can be dropped as late. With a list of names, only those
   * apps are trusted, and no other status topic is read. Default: true.
   */
  readonly waitForApps?: boolean | readonly string[];
  /** The longest time between commits while records keep arriving. Default: 100 ms. */
  readonly commitIntervalMs?: number;
  /** Also keeps copies of other instances' stores, for a fast takeover. Default: false. */
  readonly standby?: boolean;
  /** The memory for recently used state, shared by all stores. Default: 64 MiB. */
  readonly cacheBytes?: number;
  /** The replication factor of new internal topics. Default: the brokers' default. */
  readonly replicationFactor?: number;
  /** Where this instance serves the queries of other instances. */
  readonly queries?: QueryListenerOptions;
  /** Options for the producer that writes the results and the changelogs. */
  readonly producer?: Pick<
    TransactionalProducerOptions,
    "compression" | "batchBytes" | "bufferBytes" | "transactionTimeoutMs"
  >;
  /** Called when the hydration of a store partition begins, once a second, and when it ends. */
  readonly onHydration?: (progress: HydrationProgress) => void;
  /** Receives the instance's log messages. Without it, the client warns of missing results. */
  readonly logger?: ClientLogger;
}

/** The `queries` option of `Topology.start`. */
export interface QueryListenerOptions {
  /** The address to listen on. Default: "127.0.0.1". */
  readonly host?: string;
  /** The port to listen on. Default: a free port. */
  readonly port?: number;
  /**
   * The `host:port` at which other instances reach this one. Default: the listening address or, if
   * `host` is "0.0.0.0" or "::", the machine's only external address.
   */
  readonly advertised?: string;
  /** How long a query waits for a partition that is moving or unreachable. Default: 30 s. */
  readonly timeoutMs?: number;
}

/** How far one partition of a store has been hydrated from its changelog. */
export interface HydrationProgress {
  readonly store: string;
  readonly partition: number;
  readonly startOffset: number;
  readonly offset: number;
  readonly endOffset: number;
  readonly hydratedRecords: number;
  readonly isDone: boolean;
}

/**
 * Why an operator has ignored a record. "unmatched" is a record of a stream for which a join found
 * no partner. A left join counts it too, but still emits it.
 */
export type DropReason = "late" | "unmatched" | "nullKey" | "nullValue";

/** Counts of the records in this instance's committed transactions. */
export interface RecordCounts extends Readonly<Record<DropReason, number>> {
  readonly processed: number;
  readonly deadLettered: number;
  /** Records that were late, or failed without a dead letter, when they were read again. */
  readonly skippedInReplay: number;
}

/** A task of an instance. It processes the same partition of each of its `topics`. */
export interface TaskStatus {
  readonly topics: readonly string[];
  readonly partition: number;
  readonly state: "hydrating" | "running";
}

/** A running instance of a topology. */
export interface App<Tables> extends AsyncDisposable {
  /** Reads any key, whichever instance holds it. */
  readonly tables: Readers<Tables>;
  /** The tasks that are currently assigned to this instance. */
  readonly tasks: readonly TaskStatus[];
  /** How many records this instance has processed, dropped and sent to the dead-letter topic. */
  readonly counts: RecordCounts;
  /**
   * Resolves after `close`. Rejects with the error that has stopped the instance, once it has left
   * its group and closed its stores. If nothing handles that rejection, it ends the process.
   */
  readonly stopped: Promise<void>;
  /** Returns the instance's state, without a request. It is ready while its tasks hydrate. */
  probe(): Probe;
  /**
   * Commits, leaves the group and closes the stores, but not the client. Work that is not committed
   * within `timeoutMs` (default: 30 s) is done again by the next owner of its task. The first call
   * rejects if the instance fails while it closes.
   */
  close(options?: { readonly timeoutMs?: number }): Promise<void>;
}

/** The options of `Topology.view`. */
export interface ViewOptions {
  /** A directory for the copy, so that it may exceed memory and resumes after a restart. */
  readonly stateDir?: string;
  /** The memory for recently read entries of a copy in `stateDir`. Default: 64 MiB. */
  readonly cacheBytes?: number;
  /** Aborts the wait for the copy to catch up. It has no effect on a view that is open. */
  readonly signal?: AbortSignal;
  /** Receives the progress of each partition while the copy catches up. */
  readonly onHydration?: (progress: HydrationProgress) => void;
  /** Receives the view's log messages. */
  readonly logger?: ClientLogger;
}

/**
 * A local, read-only copy of a table that follows its changelogs. It holds only committed data, but
 * may show part of a transaction before the rest, and lags while brokers are unreachable. After an
 * error that it cannot recover from, such as a reset of the app, every read rejects with it.
 */
export type View<Reader> = Reader & AsyncDisposable & { close(): Promise<void> };
