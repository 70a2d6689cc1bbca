import type { Timers } from "@sordini/base";
import {
  type ClientApi,
  type ClientLogger,
  type LogMethod,
  type RecordDeletion,
  SordiniError,
  type TransactionalProducerOptions,
} from "@sordini/client";
import type { App } from "@sordini/streams";
import {
  type InstanceOptions,
  startInstance,
  type StorePartition,
} from "@sordini/streams/internal";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { appTopics, type Version } from "../../checkers/streams/app.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import type { StateDirectory } from "./state-directory.ts";
import { planApp, withRecordsAheadMax } from "./topology.ts";

export interface AppInstanceOptions {
  readonly cluster: SimCluster;
  readonly directory: StateDirectory;
  /** Null in a run without deployments. */
  readonly version: Version | null;
  /** Replaces the transaction timeout, so that a short delay aborts a transaction. */
  readonly transactionTimeoutMs: number | null;
  /** Called whenever the instance has begun a transaction. */
  readonly onTransaction: () => void;
  /** Called before the instance sends a request to delete records. */
  readonly onDeletion: (deletion: RecordDeletion) => void;
}

/** The instance's timers of at least this length fire 50 times sooner. */
const longTimerMs = 30_000;

/** One process that runs the real Streams runtime on the real SDK. */
export class AppInstance {
  readonly process: SimProcess;
  readonly directory: StateDirectory;
  readonly #options: AppInstanceOptions;
  readonly #chance: Chance;
  #app: App<unknown> | null = null;
  #isActive: (target: StorePartition) => boolean = () => false;

  constructor(options: AppInstanceOptions) {
    const { cluster } = options;
    this.process = cluster.newClient();
    this.directory = options.directory;
    this.#options = options;
    this.#chance = new Chance(cluster.world.stream(`streams ${this.process.nodeId}`));
    void this.#run();
  }

  get hasEnded(): boolean {
    return this.process.isDead;
  }

  /** Returns true if the task of the store partition runs in this instance. */
  isActive(target: StorePartition): boolean {
    return !this.hasEnded && this.#isActive(target);
  }

  /** Shuts down gracefully, as after SIGTERM. An instance that is still starting is killed. */
  close(timeoutMs: number): void {
    const app = this.#app;
    if (app === null) this.kill();
    // `stopped` rejects with the same error, and reports it.
    else this.process.run(() => void app.close({ timeoutMs }).catch(() => undefined));
  }

  kill(): void {
    if (this.hasEnded) return;
    this.process.kill();
    const closeMode = this.#chance.pick(["reset", "silent"] as const);
    this.#options.cluster.network.ended(this.process, closeMode);
  }

  async #run(): Promise<void> {
    const { world, counts } = this.#options.cluster;
    const callMsMax = this.#chance.pick([1, 20, 150]);
    const plan = withRecordsAheadMax(
      planApp(() => this.process.sleep(this.#chance.within(0, callMsMax)), this.#options.version),
      this.#chance.pick([10, 1_000, 1_000]),
    );
    try {
      this.#app = await startInstance(plan, this.#drawOptions());
      await this.#app.stopped;
      counts.add("Streams instances closed");
    } catch (error) {
      const what = `instance ${this.process.nodeId} stopped with ${describeError(error)}`;
      if (this.#app === null && isUnavailable(error)) world.note("a start has failed", what);
      else world.fail(new InvariantViolation("I70", what));
    }
    this.kill();
  }

  #drawOptions(): InstanceOptions {
    const { cluster, directory } = this.#options;
    const { process } = this;
    const chance = this.#chance;
    const diskMsMax = chance.pick([0.1, 5, 50]);
    return {
      client: this.#newClient(),
      clock: process,
      timers: acceleratedTimers(process),
      rng: chance.rng,
      stores: directory.open(() => process.sleep(chance.within(0, diskMsMax))),
      newSecret: () => `secret ${process.nodeId}`,
      startQueries: async ({ local }) => {
        this.#isActive = (target) => local(target) !== undefined;
        return { address: `client:${process.nodeId}`, access: noAccess, close: async () => {} };
      },
      deadLetter: appTopics.deadLetters,
      // A store that is added behind a `keyBy` needs the records that trimming would delete.
      ...(this.#options.version === null && { repartitionHistoryMs: 0 }),
      standby: chance.isHit(0.3),
      commitIntervalMs: chance.pick([20, 100, 300]),
      idlePartitionMs: chance.pick([250, 500]),
      onHydration: ({ isDone, hydratedRecords }) => {
        if (isDone) cluster.counts.add("changelog records hydrated", hydratedRecords);
      },
      logger: this.#newLogger(),
    };
  }

  #newClient(): ClientApi {
    const { cluster, transactionTimeoutMs, onTransaction, onDeletion } = this.#options;
    const sdk = createSdk(cluster, this.process, { requestTimeoutMs: 2_000, worksWithKafka: true });
    const newProducer = sdk.producer.bind(sdk);
    sdk.producer = ((options?: TransactionalProducerOptions) => {
      if (options?.transactionalId === undefined) return newProducer(options);
      const timeout = transactionTimeoutMs === null ? {} : { transactionTimeoutMs };
      const producer = newProducer({ ...options, ...timeout });
      const begin = producer.transaction.bind(producer);
      producer.transaction = (beginOptions) => begin(beginOptions).finally(onTransaction);
      return producer;
    }) as typeof sdk.producer;
    const newAdmin = sdk.admin.bind(sdk);
    sdk.admin = () => {
      const admin = newAdmin();
      const deleteRecords = admin.deleteRecords.bind(admin);
      admin.deleteRecords = (deletions) => {
        for (const deletion of deletions) onDeletion(deletion);
        return deleteRecords(deletions);
      };
      return admin;
    };
    return sdk;
  }

  #newLogger(): ClientLogger {
    const { world, counts } = this.#options.cluster;
    const log: LogMethod = (fields, message) => {
      const { err, ...rest } = fields as { readonly err?: unknown };
      const detail = `${JSON.stringify(rest)} ${err instanceof Error ? err.message : ""}`;
      counts.add(message);
      world.note(`instance ${this.process.nodeId}: ${message}`, detail);
    };
    return { debug: log, info: log, warn: log };
  }
}

/** A run is too short for the intervals at which an instance trims topics and checks its copies. */
function acceleratedTimers(process: SimProcess): Timers {
  return {
    after: (delayMs, callback) =>
      process.after(delayMs >= longTimerMs ? delayMs / 50 : delayMs, callback),
    soon: (callback) => process.soon(callback),
  };
}

/**
 * A start may fail while brokers are unavailable. An instance that has started must wait for them.
 */
export function isUnavailable(error: unknown): boolean {
  if (!(error instanceof SordiniError)) return false;
  return error.retriable || error.code === "INVALID_REPLICATION_FACTOR";
}

export function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const code = "code" in error ? `${String(error.code)}: ` : "";
  const cause = error.cause === undefined ? "" : `\ncaused by ${describeError(error.cause)}`;
  return `${code}${error.stack}${cause}`;
}

/** The app returns no tables, so it has nothing to query. */
export const noAccess = { partitionCountOf: refuseQuery, get: refuseQuery, scan: refuseQuery };

function refuseQuery(): never {
  throw new Error("The simulator does not run queries");
}
