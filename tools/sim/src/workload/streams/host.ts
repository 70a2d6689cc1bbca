import type { RecordDeletion } from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import { optionalStores, type Version } from "../../checkers/streams/app.ts";
import type { LocalEntries } from "../../checkers/streams/results.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { AppInstance } from "./instance.ts";
import { StateDirectory } from "./state-directory.ts";

export interface HostOptions {
  readonly cluster: SimCluster;
  readonly chance: Chance;
  /** Whether each start chooses a version of the app. */
  readonly deploys: boolean;
  readonly onWrite: (write: LocalEntries) => void;
  readonly onDeletion: (deletion: RecordDeletion) => void;
}

/** Pauses and cut links last up to this long, which is more than the group's session timeout. */
const outageMsMax = 2_500;

/** A machine with a state directory, on which one instance runs at a time. */
export class Host {
  /** The running instance, or the last one. */
  instance: AppInstance | null = null;
  readonly #options: HostOptions;
  #directory: StateDirectory;
  #isChurning = true;
  #hasShortTimeout = false;
  #version: Version | null = null;
  /** True if the instance is hit by a fault during its next transaction. */
  #isArmed = false;

  constructor(options: HostOptions) {
    this.#options = options;
    this.#directory = this.#newDirectory();
  }

  get isRunning(): boolean {
    return this.instance?.hasEnded === false;
  }

  /** Starts an instance. One of a planned release has the normal transaction timeout. */
  start(release?: Version): void {
    const { cluster, chance, onDeletion } = this.#options;
    this.#hasShortTimeout = release === undefined && this.#isChurning && chance.isHit(0.5);
    if (this.#options.deploys) {
      this.#version =
        release ?? optionalStores.filter(() => !this.#isChurning || chance.isHit(0.5));
    }
    this.instance = new AppInstance({
      cluster,
      directory: this.#directory,
      version: this.#version,
      transactionTimeoutMs: this.#hasShortTimeout ? chance.pick([30, 100, 300]) : null,
      onTransaction: () => this.#onTransaction(),
      onDeletion,
    });
    cluster.world.note(`instance ${this.instance.process.nodeId}: start`, this.#version?.join());
  }

  /**
   * Injects a fault, usually during the next transaction. Transactions are so short that a fault at
   * a random time would rarely hit one.
   */
  scheduleFault(): void {
    if (this.#options.chance.isHit(0.7)) this.#isArmed = true;
    else this.#injectFault();
  }

  /**
   * Stops the faults. It also kills an instance with a short transaction timeout, which might never
   * commit on a slow cluster, and replaces one that lacks an optional store.
   */
  stopChurn(): void {
    this.#isChurning = false;
    const isOutdated = this.#version !== null && this.#version.length < optionalStores.length;
    if (this.#hasShortTimeout || isOutdated) this.instance?.kill();
    this.#hasShortTimeout = false;
  }

  #onTransaction(): void {
    const { cluster, chance } = this.#options;
    if (!this.#isArmed) return;
    this.#isArmed = false;
    const delayMs = chance.within(0, chance.pick([1, 10, 50]));
    cluster.world.after(delayMs, "a fault hits a transaction", () => this.#injectFault());
  }

  #injectFault(): void {
    const { cluster, chance } = this.#options;
    const { instance } = this;
    if (instance === null || instance.hasEnded || !this.#isChurning) return;
    const { nodeId } = instance.process;
    const fault = chance.pick(cluster.shape.instanceFaults);
    cluster.world.note(`instance ${nodeId}: ${fault}`);
    cluster.counts.add(`Streams instances hit by ${fault}`);
    switch (fault) {
      case "kill":
        return instance.kill();
      case "power loss":
        instance.kill();
        return this.#directory.loseUnsyncedWrites();
      case "lost disk":
        this.#directory = this.#newDirectory();
        return instance.kill();
      case "close":
        return instance.close(chance.pick([10, 2_000]));
      case "pause":
        return this.#pause(instance);
      case "isolate":
        return this.#cut(cluster.brokerIds.map((brokerId) => [nodeId, brokerId]));
      case "cut": {
        const brokerId = chance.pick(cluster.brokerIds);
        return this.#cut([chance.isHit(0.5) ? [nodeId, brokerId] : [brokerId, nodeId]]);
      }
      case "reset":
        for (const brokerId of cluster.brokerIds) cluster.network.reset(nodeId, brokerId);
    }
  }

  #pause({ process }: AppInstance): void {
    const { cluster, chance } = this.#options;
    if (process.isPaused) return;
    process.pause();
    cluster.world.after(chance.within(0, outageMsMax), "an instance resumes", () => {
      process.resume();
    });
  }

  #cut(links: readonly (readonly [from: number, to: number])[]): void {
    const { cluster, chance } = this.#options;
    const { world, network } = cluster;
    for (const [from, to] of links) network.block(from, to);
    world.after(chance.within(0, outageMsMax), "links are healed", () => {
      for (const [from, to] of links) network.unblock(from, to);
    });
  }

  #newDirectory(): StateDirectory {
    const { chance, onWrite } = this.#options;
    return new StateDirectory({ instanceId: chance.rng.uint32().toString(16), chance, onWrite });
  }
}
