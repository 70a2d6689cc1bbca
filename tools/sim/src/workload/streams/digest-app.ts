import { json, string } from "@sordini/client";
import { type App, topology, tumbling } from "@sordini/streams";
import { MemoryStoreProvider, planOf, startInstance } from "@sordini/streams/internal";
import type { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { appName, appTopics, visitSettings } from "../../checkers/streams/app.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import { describeError, isUnavailable, noAccess } from "./instance.ts";

const { sizeMs, graceMs } = visitSettings;

const digest = topology(`${appName}-digest`, ({ stream }) => {
  stream({ name: appTopics.reports, key: string, value: string })
    .window(tumbling({ sizeMs, graceMs }))
    .count("reports")
    .closed()
    .map((count, _key, { endMs }) => ({ endMs, count }))
    .to({ name: appTopics.digests, key: string, value: json<object>() });
});

/** The one instance of the app that `checkers/streams/digests.ts` describes. */
export class DigestApp {
  readonly #cluster: SimCluster;
  readonly #chance: Chance;
  #process: SimProcess | null = null;
  #app: App<unknown> | null = null;

  constructor(cluster: SimCluster, chance: Chance) {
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

  async #run(process: SimProcess): Promise<void> {
    const cluster = this.#cluster;
    try {
      this.#app = await startInstance(planOf(digest), {
        client: createSdk(cluster, process, { requestTimeoutMs: 2_000, worksWithKafka: true }),
        clock: process,
        timers: process,
        rng: this.#chance.rng,
        stores: new MemoryStoreProvider("only"),
        newSecret: () => "secret",
        startQueries: async () => ({
          address: "digest:1",
          access: noAccess,
          close: async () => {},
        }),
        idlePartitionMs: 500,
      });
      await this.#app.stopped;
    } catch (error) {
      const what = `the second app stopped with ${describeError(error)}`;
      if (this.#app === null && isUnavailable(error))
        cluster.world.note("a start has failed", what);
      else cluster.world.fail(new InvariantViolation("I70", what));
    }
    if (this.#process === process) this.kill();
  }
}
