import { setTimeout as sleep } from "node:timers/promises";
import type { PartitionDescription } from "@sordini/client";
import type { Cluster, NodeProcess } from "@sordini/testing";
import type { Chance } from "@sordini/toolkit/chance";
import type { ClusterLoad } from "./load/cluster-load.ts";
import type { ClusterView } from "./cluster/cluster-view.ts";
import { affectedBy, nodeNames } from "./faults/victims.ts";
import type { HistoryFile } from "./load/history-file.ts";
import type { Target } from "./options.ts";
import type { Recovery } from "./load/recovery.ts";
import type { RunClock } from "./support/run-clock.ts";

export interface NemesisParts {
  readonly cluster: Cluster;
  readonly view: ClusterView;
  readonly load: ClusterLoad;
  readonly chance: Chance;
  readonly history: HistoryFile;
  readonly clock: RunClock;
}

/** The measurements for one kill. */
export interface Kill {
  readonly nodeIds: readonly number[];
  /** The partitions that the killed nodes led or, if they led none, those that they followed. */
  readonly affected: readonly number[];
  /** The number of records acknowledged since the previous kill, or since the load began. */
  readonly acknowledgedBefore: number;
  /** The time from the kill to the next acknowledged record on the slowest affected partition. */
  readonly failoverMs: number;
  /** The time from restarting the killed nodes until all ISRs are full. */
  readonly rejoinMs: number;
}

const failoverMsMax = 30_000;
const rejoinMsMax = 60_000;
const downMsMax = 500;
const pauseMs = { min: 100, max: 500 } as const;

/**
 * Kills and restarts nodes one at a time (F1). "Nemesis" is Jepsen's term for a fault injector.
 * Each kill waits until the ISRs are full again, because a three-node cluster is allowed to become
 * unavailable under two simultaneous faults.
 */
export class Nemesis {
  readonly #parts: NemesisParts;
  /** The nodes that were killed and have not been restarted. */
  readonly #down = new Set<number>();
  /** The nodes that were stopped for good. */
  readonly #retired = new Set<number>();
  #acknowledgedAtLastKill = 0;

  constructor(parts: NemesisParts) {
    this.#parts = parts;
  }

  /** Kills the target, restarts it and waits for full recovery. Throws on a timeout. */
  async killAndRecover(target: Target | { readonly nodeId: number }): Promise<Kill> {
    const { load, view, chance } = this.#parts;
    await sleep(chance.between(pauseMs.min, pauseMs.max));
    this.checkAlive();
    const partitions = await view.partitions();
    const nodeIds =
      typeof target === "string" ? await this.#choose(target, partitions) : [target.nodeId];
    const affected = affectedBy(nodeIds, partitions);
    const acknowledgedBefore = load.acknowledged - this.#acknowledgedAtLastKill;
    this.#acknowledgedAtLastKill = load.acknowledged;

    this.#note(`kill -9 ${nodeNames(nodeIds)}, partitions ${affected.join(",")}`);
    const recovery = load.recoveryOf(affected);
    try {
      await this.#kill(nodeIds);
      // If all nodes are down, no failover is possible before the restart.
      if (target !== "all") {
        await this.#recovered(recovery, nodeIds);
        await sleep(chance.between(0, downMsMax));
      }
      const rejoinMs = await this.#rejoin(nodeIds);
      const failoverMs = await this.#recovered(recovery, nodeIds);
      return { nodeIds, affected, acknowledgedBefore, failoverMs, rejoinMs };
    } catch (error) {
      this.checkAlive(); // A crash is reported in preference to the timeout that it caused.
      throw error;
    } finally {
      load.stopTracking(recovery);
    }
  }

  /** Kills a node, runs `work`, and restarts the node. It does not wait for the ISRs. */
  async whileDown(nodeId: number, work: () => Promise<void>): Promise<void> {
    this.#note(`kill -9 ${nodeNames([nodeId])}`);
    await this.#kill([nodeId]);
    await work();
    await this.#start([nodeId]);
  }

  /** Restarts each node cleanly, and waits for full ISRs in between. Throws on an unclean exit. */
  async restartInTurn(): Promise<void> {
    for (const { nodeId } of this.#nodes) {
      this.#down.add(nodeId);
      await this.#stop(nodeId);
      await this.#rejoin([nodeId]);
    }
  }

  /** Shuts a node down for good. Throws unless it exits cleanly. */
  async retire(nodeId: number): Promise<void> {
    this.#retired.add(nodeId);
    await this.#stop(nodeId);
  }

  async #stop(nodeId: number): Promise<void> {
    const node = this.#parts.cluster.node(nodeId);
    this.#note(`stop ${nodeNames([nodeId])}`);
    const code = await node.stop();
    if (code !== 0) throw new Error(`Node ${nodeId} exited with ${code}; see ${node.logFile}`);
  }

  /** Starts every node that is down, and waits until all replicas are in sync. */
  async heal(): Promise<void> {
    const down = this.#nodes.filter((node) => !node.isRunning);
    if (down.length > 0) await this.#rejoin(down.map(({ nodeId }) => nodeId));
    await this.#parts.view.untilInSync(rejoinMsMax);
  }

  async #choose(
    target: Target,
    partitions: readonly PartitionDescription[],
  ): Promise<readonly number[]> {
    const { chance, view } = this.#parts;
    const all = this.#nodes.map(({ nodeId }) => nodeId);
    switch (target) {
      case "all":
        return all;
      case "random":
        return [chance.pick(all)];
      case "controller":
        return [await view.activeController()];
      case "leader": {
        const { partition, leader } = chance.pick(partitions);
        if (leader === null) throw new Error(`Partition ${partition} has no leader`);
        return [leader];
      }
      case "follower": {
        const { isr, leader } = chance.pick(partitions);
        return [chance.pick(isr.filter((nodeId) => nodeId !== leader))];
      }
    }
  }

  async #recovered(recovery: Recovery, nodeIds: readonly number[]): Promise<number> {
    const failoverMs = await recovery.within(failoverMsMax);
    if (failoverMs !== null) return failoverMs;
    const { lastFailure } = this.#parts.load;
    throw new Error(
      `Partitions ${recovery.waiting.join(",")} accepted no writes within ${failoverMsMax} ms ` +
        `after ${nodeNames(nodeIds)} was killed${lastFailure === "" ? "" : ` (${lastFailure})`}`,
    );
  }

  async #kill(nodeIds: readonly number[]): Promise<void> {
    for (const nodeId of nodeIds) this.#down.add(nodeId);
    await Promise.all(nodeIds.map((nodeId) => this.#parts.cluster.node(nodeId).kill()));
  }

  /** Restarts the nodes, and returns the milliseconds until all ISRs are full. */
  async #rejoin(nodeIds: readonly number[]): Promise<number> {
    const { clock, view } = this.#parts;
    const startedMs = clock.now();
    await this.#start(nodeIds);
    await view.untilInSync(rejoinMsMax);
    return clock.now() - startedMs;
  }

  async #start(nodeIds: readonly number[]): Promise<void> {
    this.#note(`start ${nodeNames(nodeIds)}`);
    await Promise.all(nodeIds.map((nodeId) => this.#parts.cluster.node(nodeId).start()));
    for (const nodeId of nodeIds) this.#down.delete(nodeId);
  }

  /** Throws if a node has exited without being killed by the nemesis. */
  checkAlive(): void {
    const dead = this.#nodes.filter((node) => !node.isRunning && !this.#down.has(node.nodeId));
    const [first] = dead;
    if (first === undefined) return;
    const subject = nodeNames(dead.map(({ nodeId }) => nodeId));
    throw new Error(`Unexpected exit of ${subject}; see ${first.logFile}`);
  }

  get #nodes(): readonly NodeProcess[] {
    return this.#parts.cluster.nodes.filter(({ nodeId }) => !this.#retired.has(nodeId));
  }

  #note(what: string): void {
    this.#parts.history.write({ kind: "fault", atMs: this.#parts.clock.now(), what });
  }
}
