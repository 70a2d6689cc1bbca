import type { ClientApi, TransactionalProducerOptions } from "@sordini/client";
import type { App } from "@sordini/streams";
import { MemoryStoreProvider, type Plan, startInstance } from "@sordini/streams/internal";
import type { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import { describeError, isUnavailable, noAccess } from "./instance.ts";

export interface SideAppOptions {
  readonly instanceId: string;
  readonly planFor: (process: SimProcess) => Plan;
  /** Called before the instance asks to commit a transaction. */
  readonly onCommit?: (process: SimProcess) => void;
}

/** An instance of a small app that runs beside the main one. It loses its state when it ends. */
export class SideApp {
  readonly #options: SideAppOptions;
  readonly #cluster: SimCluster;
  readonly #chance: Chance;
  #process: SimProcess | null = null;
  #app: App<unknown> | null = null;

  constructor(cluster: SimCluster, chance: Chance, options: SideAppOptions) {
    this.#options = options;
    this.#cluster = cluster;
    this.#chance = chance;
  }

  get isRunning(): boolean {
    return this.#process !== null;
  }

  /** Starts an instance without local state, unless one is running. */
  start(): void {
    if (this.isRunning) return;
    this.#process = this.#cluster.newClient();
    void this.#run(this.#process);
  }

  close(timeoutMs: number): void {
    const app = this.#app;
    if (app === null) this.kill();
    // `stopped` rejects with the same error, and reports it.
    else this.#process?.run(() => void app.close({ timeoutMs }).catch(() => undefined));
  }

  kill(): void {
    if (this.#process === null) return;
    this.#process.kill();
    this.#cluster.network.ended(this.#process, "reset");
    this.#process = null;
    this.#app = null;
  }

  #newClient(process: SimProcess): ClientApi {
    const { onCommit } = this.#options;
    const sdk = createSdk(this.#cluster, process, {
      requestTimeoutMs: 2_000,
      worksWithKafka: true,
    });
    if (onCommit === undefined) return sdk;
    const newProducer = sdk.producer.bind(sdk);
    sdk.producer = ((options?: TransactionalProducerOptions) => {
      if (options?.transactionalId === undefined) return newProducer(options);
      const producer = newProducer(options);
      const begin = producer.transaction.bind(producer);
      producer.transaction = async (beginOptions) => {
        // A slow commit separates its time from that of the calls that it contains.
        if (this.#chance.isHit(0.2)) await process.sleep(this.#chance.within(0, 400));
        const tx = await begin(beginOptions);
        const commit = tx.commit.bind(tx);
        tx.commit = (...parameters) => {
          onCommit(process);
          return commit(...parameters);
        };
        return tx;
      };
      return producer;
    }) as typeof sdk.producer;
    return sdk;
  }

  async #run(process: SimProcess): Promise<void> {
    const cluster = this.#cluster;
    const { instanceId, planFor } = this.#options;
    const plan = planFor(process);
    try {
      this.#app = await startInstance(plan, {
        client: this.#newClient(process),
        clock: process,
        timers: process,
        rng: this.#chance.rng,
        stores: new MemoryStoreProvider(instanceId),
        newSecret: () => "secret",
        startQueries: async () => ({
          address: `${instanceId}:1`,
          access: noAccess,
          close: async () => {},
        }),
        idlePartitionMs: 500,
      });
      await this.#app.stopped;
    } catch (error) {
      const what = `the app ${plan.name} stopped with ${describeError(error)}`;
      if (this.#app === null && isUnavailable(error))
        cluster.world.note("a start has failed", what);
      else cluster.world.fail(new InvariantViolation("I70", what));
    }
    if (this.#process === process) this.kill();
  }
}
