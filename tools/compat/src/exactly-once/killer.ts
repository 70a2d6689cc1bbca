import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import type { Chance } from "@sordini/toolkit/chance";
import { until } from "@sordini/toolkit/until";
import { apis } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";
import type { Worker } from "./workers.ts";

/** The targets of the kills, in the order in which they take turns. */
export const targets = [
  "worker",
  "transaction coordinator",
  "group coordinator",
  "broker",
] as const;

export type Target = (typeof targets)[number];

export interface KillerParts {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly workers: readonly Worker[];
  readonly chance: Chance;
}

const downMsMax = 2_000;
const keyTypes = { group: 0, transaction: 1 } as const;
const topics = ["input", "output", "__consumer_offsets", "__transaction_state"];

/** Kills one process at a time with SIGKILL, and restarts it up to two seconds later. */
export class Killer {
  readonly #parts: KillerParts;

  constructor(parts: KillerParts) {
    this.#parts = parts;
  }

  /** Kills and restarts the target, and returns the name of the process. */
  async killAndRestart(target: Target): Promise<string> {
    const { cluster, workers, chance } = this.#parts;
    const worker = chance.pick(workers);
    const { transactionalId } = worker.options;
    await sleep(chance.between(0, 500));
    switch (target) {
      case "worker":
        await this.#killWorker(worker);
        return transactionalId;
      case "transaction coordinator":
        return this.#killNode(await this.#findCoordinator("transaction", transactionalId));
      case "group coordinator":
        return this.#killNode(await this.#findCoordinator("group", "copy"));
      case "broker":
        return this.#killNode(chance.pick(cluster.nodes).nodeId);
    }
  }

  /** Waits until every replica is in sync. Throws if a node has exited by itself. */
  async untilInSync(): Promise<void> {
    const { cluster, client } = this.#parts;
    await until(
      () => "every replica is in sync",
      async () => {
        const dead = cluster.nodes.find((node) => !node.isRunning);
        if (dead !== undefined) throw new Error(`Node ${dead.nodeId} exited; see ${dead.logFile}`);
        const described = await client.admin().describeTopics(topics);
        return described
          .flatMap(({ partitions }) => partitions)
          .every(({ leader, isr, replicas }) => leader !== null && isr.length === replicas.length);
      },
    );
  }

  async #killWorker(worker: Worker): Promise<void> {
    await until(
      () => `${worker.options.transactionalId} is running`,
      async () => worker.isRunning,
    );
    await worker.kill();
    await sleep(this.#parts.chance.between(0, downMsMax));
    worker.start();
  }

  async #killNode(nodeId: number): Promise<string> {
    const { cluster, client, chance } = this.#parts;
    await cluster.node(nodeId).kill();
    await sleep(chance.between(0, downMsMax));
    let hasStarted = false;
    await Promise.all([
      cluster
        .node(nodeId)
        .start()
        .finally(() => (hasStarted = true)),
      until(
        () => `node ${nodeId} has started`,
        async () => hasStarted,
      ),
    ]);
    await this.untilInSync();
    // This keeps the leaders spread out, and also moves coordinators away from live brokers.
    await client.admin().electLeaders();
    return `node ${nodeId}`;
  }

  async #findCoordinator(type: keyof typeof keyTypes, key: string): Promise<number> {
    const { hostname: host, port } = new URL(
      `tcp://${this.#parts.cluster.bootstrap.split(",")[0]}`,
    );
    using connection = new ExactConnection({ host, port: Number(port) });
    const request = { key, keyType: keyTypes[type], coordinatorKeys: [] };
    let nodeId = -1;
    await until(
      () => `the ${type} coordinator of "${key}" is known`,
      async () => {
        const response = await connection.request(apis.findCoordinator, 3, request);
        nodeId = response.nodeId;
        return response.errorCode === 0;
      },
    );
    return nodeId;
  }
}
